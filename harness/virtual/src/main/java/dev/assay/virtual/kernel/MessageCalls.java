package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.DatagramSocket;
import dev.assay.virtual.net.Message;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.UnixSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The calls that send and receive on sockets with flags, addresses and ancillary data. */
final class MessageCalls {
  /** The size of {@code struct msghdr}, and the offsets of its fields. */
  static final int HEADER_BYTES = 56;

  private static final int NAME_LENGTH = 8;
  private static final int VECTOR = 16;
  private static final int VECTOR_LENGTH = 24;
  private static final int CONTROL = 32;
  static final int CONTROL_LENGTH = 40;
  static final int FLAGS = 48;

  /** The size of {@code struct mmsghdr}. */
  private static final int ENTRY_BYTES = 64;

  private static final int MOST_MESSAGES = 1_024;

  private static final int URGENT = 0x1;
  private static final int ERROR_QUEUE = 0x2000;
  private static final int MORE = 0x8000;
  private static final int WAIT_FOR_ONE = 0x10000;
  private static final int FAST_OPEN = 0x20000000;

  private MessageCalls() {}

  static void addTo(CallTable table) {
    table.on("recvfrom", SocketCalls.emulated(MessageCalls::receiveFrom));
    table.on("sendto", SocketCalls.emulated(MessageCalls::sendTo));
    table.on(
        "recvmsg",
        SocketCalls.emulated((call, socket) -> receive(call, socket, call.arg(1), call.intArg(2))));
    table.on(
        "sendmsg",
        SocketCalls.emulated((call, socket) -> send(call, socket, call.arg(1), call.intArg(2))));
    table.on("recvmmsg", SocketCalls.emulated(MessageCalls::receiveSeveral));
    table.on(
        "sendmmsg",
        SocketCalls.emulated(
            (call, socket) -> several(call, header -> send(call, socket, header, call.intArg(3)))));
  }

  private static int receiving(int flags) {
    Errno.require((flags & ERROR_QUEUE) == 0, Errno.EAGAIN);
    // No urgent data is ever pending.
    Errno.require((flags & URGENT) == 0, Errno.EINVAL);
    return flags;
  }

  private static int sending(Call call, SocketFile socket, int flags) {
    if ((flags & URGENT) != 0) {
      Errno.require(socket.type == SocketFile.STREAM, Errno.EOPNOTSUPP);
      call.noteGap("sent urgent data, which is not supported here");
      throw new Errno(Errno.EOPNOTSUPP);
    }
    if ((flags & FAST_OPEN) != 0) {
      throw new Errno((int) -call.refuse("sent with MSG_FASTOPEN", Errno.EOPNOTSUPP));
    }
    if ((flags & MORE) != 0 && socket instanceof DatagramSocket) {
      throw CallTable.unsupported(call, " to build a datagram with MSG_MORE");
    }
    return flags;
  }

  private static long receiveFrom(Call call, SocketFile socket) {
    return TransferCalls.receive(
        call,
        socket,
        TransferCalls.plain(call),
        receiving(call.intArg(3)),
        (message, _) -> SocketNames.put(call, socket, message.address(), call.arg(4), call.arg(5)));
  }

  private static long receive(Call call, SocketFile socket, long address, int flags) {
    ByteBuffer header = call.struct(address, HEADER_BYTES);
    TransferCalls.Report report =
        (message, truncated) -> {
          SocketNames.put(
              call, socket, message.address(), header.getLong(0), address + NAME_LENGTH);
          ControlMessages.Written written =
              ControlMessages.write(
                  call, message, header.getLong(CONTROL), header.getLong(CONTROL_LENGTH), flags);
          int result = written.flags() | (truncated ? TransferCalls.TRUNCATED : 0);
          call.put(address + CONTROL_LENGTH, Bytes.ofInts((int) written.bytes(), 0, result));
        };
    return TransferCalls.receive(call, socket, buffers(call, header), receiving(flags), report);
  }

  private static Buffers buffers(Call call, ByteBuffer header) {
    Errno.require(header.getLong(VECTOR_LENGTH) <= MOST_MESSAGES, Errno.EMSGSIZE);
    return Buffers.vector(call, header.getLong(VECTOR), header.getLong(VECTOR_LENGTH));
  }

  private static long receiveSeveral(Call call, SocketFile socket) {
    int flags = call.intArg(3);
    if (call.arg(4) != 0
        && (flags & (WAIT_FOR_ONE | TransferCalls.DONT_WAIT)) == 0
        && !socket.nonBlocking) {
      call.noteGap("gave recvmmsg a timeout, which is ignored here");
    }
    return several(
        call,
        header -> {
          boolean enough = call.messages > 0 && (flags & WAIT_FOR_ONE) != 0;
          return receive(call, socket, header, flags | (enough ? TransferCalls.DONT_WAIT : 0));
        });
  }

  /** Transfers one message after another. An error after the first only ends the series. */
  private static long several(Call call, LongUnaryOperator transfer) {
    while (call.messages < Math.clamp(call.intArg(2), 0, MOST_MESSAGES) && !call.executed) {
      long header = call.arg(1) + (long) ENTRY_BYTES * call.messages;
      long result;
      try {
        result = transfer.applyAsLong(header);
      } catch (Errno refused) {
        result = -refused.code;
      }
      if (result < 0) {
        return result == Call.BLOCKED || call.messages == 0 ? result : call.messages;
      }
      call.put(header + HEADER_BYTES, Bytes.ofInts((int) result));
      call.progress = 0;
      call.messages++;
    }
    return call.messages;
  }

  private static long sendTo(Call call, SocketFile socket) {
    Address to = target(call, socket, call.arg(4), call.intArg(5));
    return send(call, socket, TransferCalls.plain(call), call.intArg(3), to, List.of());
  }

  private static long send(Call call, SocketFile socket, long address, int flags) {
    ByteBuffer header = call.struct(address, HEADER_BYTES);
    return send(
        call,
        socket,
        buffers(call, header),
        flags,
        target(call, socket, header.getLong(0), header.getInt(NAME_LENGTH)),
        ControlMessages.read(
            call, socket, header.getLong(CONTROL), header.getLong(CONTROL_LENGTH)));
  }

  private static @Nullable Address target(Call call, SocketFile socket, long address, int length) {
    if (address == 0 || length == 0) {
      return null;
    }
    if (socket.family == Address.UNIX && socket.type == SocketFile.STREAM) {
      throw new Errno(socket.peerAddress() == null ? Errno.EOPNOTSUPP : Errno.EISCONN);
    }
    return socket.type == SocketFile.DATAGRAM
        ? SocketNames.target(call, socket, address, length)
        : null;
  }

  private static long send(
      Call call,
      SocketFile socket,
      Buffers from,
      int flags,
      @Nullable Address to,
      List<Message.Control> controls) {
    return TransferCalls.send(
        call,
        socket,
        from,
        sending(call, socket, flags),
        bytes -> {
          Message message = new Message(bytes, to, controls, List.of(), call.process.credentials);
          return socket instanceof UnixSocket unix
              ? sendWithFiles(call, unix, message)
              : socket.send(message);
        });
  }

  /** The files travel with the first bytes. */
  private static int sendWithFiles(Call call, UnixSocket socket, Message plain) {
    UnixSocket to =
        plain.address() == null ? null : SocketNames.find(call, socket, plain.address());
    Message message =
        call.progress > 0
            ? plain
            : plain.with(plain.bytes(), ControlMessages.enclose(call, plain.controls()));
    int count = SocketFile.FULL;
    try {
      count = socket.send(message, to);
      return count;
    } finally {
      if (count == SocketFile.FULL) {
        message.discardFiles();
      }
    }
  }
}
