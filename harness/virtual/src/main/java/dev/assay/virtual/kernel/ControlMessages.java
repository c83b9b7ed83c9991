package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Courier;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Sys;
import dev.assay.virtual.net.DatagramSocket;
import dev.assay.virtual.net.Message;
import dev.assay.virtual.net.Message.Control;
import dev.assay.virtual.net.Option.Level;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.UnixSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads and writes the ancillary data of {@code sendmsg} and {@code recvmsg}. */
final class ControlMessages {
  /** {@code MSG_CTRUNC}. */
  private static final int TRUNCATED = 0x8;

  /** {@code MSG_CMSG_CLOEXEC}. */
  private static final int CLOSING = 0x40000000;

  private static final int HEADER_BYTES = 16;
  private static final int MOST_BYTES = 20_480;
  private static final int MOST_FILES = 253;
  private static final int RECEIVE = Sys.number("recvmsg");

  private ControlMessages() {}

  /** The bytes of the buffer that were used, and the flags for the message's header. */
  record Written(long bytes, int flags) {}

  static List<Control> read(Call call, SocketFile socket, long address, long length) {
    Errno.require(length >= 0 && length <= MOST_BYTES, Errno.ENOBUFS);
    ByteBuffer all = call.struct(address, (int) length);
    List<Control> controls = new ArrayList<>();
    for (int at = 0; at + HEADER_BYTES <= length; at += (int) aligned(all.getLong(at))) {
      long size = all.getLong(at);
      Errno.require(size >= HEADER_BYTES && size <= length - at, Errno.EINVAL);
      byte[] data = Arrays.copyOfRange(Bytes.of(all), at + HEADER_BYTES, at + (int) size);
      Control control = new Control(all.getInt(at + 8), all.getInt(at + 12), data);
      check(call, socket, control);
      controls.add(control);
    }
    return controls;
  }

  /** Linux ignores the levels that do not apply to a socket. */
  private static void check(Call call, SocketFile socket, Control control) {
    int type = control.type();
    if (control.level() == Level.SOCKET && type == UnixSocket.SCM_CREDENTIALS) {
      Errno.require(control.data().length == 3 * Integer.BYTES, Errno.EINVAL);
      Errno.require(Bytes.wrap(control.data()).getInt() == call.process.innerPid, Errno.EPERM);
    } else if (control.level() == Level.SOCKET && socket instanceof UnixSocket) {
      Errno.require(type == Courier.SCM_RIGHTS, Errno.EINVAL);
    } else if (socket.hasLevel(control.level())
        && !isRights(control)
        && !DatagramSocket.knows(control)) {
      call.noteGap(
          "sent the control message %s of level %s, which has no effect here"
              .formatted(type, control.level()));
    }
  }

  private static boolean isRights(Control control) {
    return control.level() == Level.SOCKET && control.type() == Courier.SCM_RIGHTS;
  }

  /** Takes the files that the control messages name. */
  static List<PassedFiles.Passed> enclose(Call call, List<Control> controls) {
    List<PassedFiles.Passed> files = new ArrayList<>();
    try {
      for (Control control : controls) {
        ByteBuffer numbers = Bytes.wrap(control.data());
        while (isRights(control) && numbers.remaining() >= Integer.BYTES) {
          Errno.require(files.size() < MOST_FILES, Errno.EINVAL);
          files.add(call.kernel.passedFiles.take(call.process, numbers.getInt()));
        }
      }
      return files;
    } catch (Errno refused) {
      files.forEach(PassedFiles.Passed::discard);
      throw refused;
    }
  }

  /** Stores what fits. The real kernel may execute a call. */
  static Written write(Call call, Message message, long address, long length, int flags) {
    long room = address == 0 ? 0 : length;
    long used = 0;
    int result = 0;
    for (Control each : message.controls()) {
      int size = HEADER_BYTES + each.data().length;
      int fitting = (int) Math.min(size, room - used);
      result |= fitting < size ? TRUNCATED : 0;
      if (fitting >= HEADER_BYTES) {
        ByteBuffer bytes = Bytes.buffer(size).putLong(fitting).putInt(each.level());
        call.put(address + used, Bytes.of(bytes.putInt(each.type()).put(each.data())), 0, fitting);
        used = Math.min(room, used + aligned(size));
      }
    }
    if (message.files().isEmpty()) {
      return new Written(used, result | (flags & CLOSING));
    }
    Written files = install(call, message, room == 0 ? 0 : address + used, room - used, flags);
    return new Written(used + files.bytes, result | files.flags);
  }

  /** The real kernel chooses the numbers, and decides how many fit. */
  private static Written install(Call call, Message message, long address, long room, int flags) {
    List<PassedFiles.Passed> files =
        message.files().stream().map(PassedFiles.Passed.class::cast).toList();
    Courier.post(call.process.pid, call.intArg(0), files.stream().map(it -> it.real).toList());
    long header = call.scratch(Bytes.ofLongs(0, 0, 0, 0, address, room, 0));
    int own = (flags & CLOSING) | TransferCalls.DONT_WAIT;
    var _ = Errno.checked(call.executeAs(RECEIVE, call.intArg(0), header, own));
    ByteBuffer result = call.struct(header, MessageCalls.HEADER_BYTES);
    long used = result.getLong(MessageCalls.CONTROL_LENGTH);
    if (used >= HEADER_BYTES) {
      ByteBuffer numbers = call.struct(address, (int) used);
      for (int at = 0; HEADER_BYTES + Integer.BYTES * (at + 1L) <= numbers.getLong(0); at++) {
        int descriptor = numbers.getInt(HEADER_BYTES + Integer.BYTES * at);
        call.process.descriptors.put(descriptor, files.get(at).emulated);
      }
    }
    return new Written(used, result.getInt(MessageCalls.FLAGS));
  }

  private static long aligned(long bytes) {
    return (bytes + 7) & -8;
  }
}
