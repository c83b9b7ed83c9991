package dev.assay.cluster.linux;

import dev.assay.cluster.linux.PacketQueue.QueuedPacket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Packet queues (NFQUEUE) in the network namespace of a process. Rules direct packets to them,
 * where each waits for a verdict. A full queue lets packets pass; closing drops those still
 * waiting. Only one thread may receive. Needs root.
 */
public final class PacketQueue implements AutoCloseable {
  /** The capacity of each queue, in packets. */
  private static final int LENGTH = 8_192;

  private static final int NETFILTER = 12;
  private static final int RECEIVE_BUFFER_BYTES = 16 << 20;
  private static final int ANSWER_MILLIS = 2_000;
  private static final int READS_AT_ONCE = 256;

  private final Netlink socket = new Netlink(NETFILTER);

  private PacketQueue() throws IOException {
    if (!socket.isOpen()) {
      throw new IOException("cannot open a netfilter socket to delay packets");
    }
    // A smaller buffer works too: packets that do not fit pass.
    socket.growReceiveBuffer(RECEIVE_BUFFER_BYTES);
  }

  /**
   * Opens the numbered queues in the namespace of process {@code pid}. Throws if the kernel lacks
   * NFQUEUE or another program has one of them.
   */
  public static PacketQueue open(long pid, List<Integer> queues)
      throws IOException, InterruptedException {
    PacketQueue opened = NetworkNamespace.call(pid, PacketQueue::new);
    try {
      for (int queue : queues) {
        opened.bind(queue);
      }
      return opened;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  private void bind(int queue) throws IOException {
    write(QueueMessages.bind(queue, LENGTH));
    List<Integer> errors =
        await(ANSWER_MILLIS) ? QueueMessages.parse(socket.receive()).errors() : List.of();
    if (errors.isEmpty() || errors.getFirst() != 0) {
      throw new IOException("cannot bind packet queue %d: %s".formatted(queue, errors));
    }
  }

  /** Waits until packets have arrived. */
  public boolean await(int millis) {
    return socket.await(millis);
  }

  /** The packets that have arrived; does not wait. */
  public List<QueuedPacket> packets() {
    List<QueuedPacket> packets = new ArrayList<>();
    for (int i = 0; i < READS_AT_ONCE; i++) {
      List<QueuedPacket> more = QueueMessages.parse(socket.receive()).packets();
      if (more.isEmpty()) {
        break;
      }
      packets.addAll(more);
    }
    return packets;
  }

  /** Accepts or drops a packet. */
  public void decide(QueuedPacket packet, boolean passes) throws IOException {
    int verdict = passes ? QueueMessages.ACCEPT : QueueMessages.DROP;
    write(QueueMessages.verdict(packet.queue(), packet.id(), verdict));
  }

  private void write(byte[] message) throws IOException {
    if (!socket.send(ByteBuffer.wrap(message))) {
      throw new IOException("cannot send a message to the kernel's packet queues");
    }
  }

  @Override
  public void close() {
    socket.close();
  }

  /**
   * A packet that awaits a verdict: its queue, its id there, its length, and a {@code flow} key
   * shared by all packets of one connection in one direction.
   */
  public record QueuedPacket(int queue, int id, int bytes, long flow, IpPacket content) {}

  /**
   * NFQUEUE messages ({@code linux/netfilter/nfnetlink_queue.h}): a netlink header in host byte
   * order, a netfilter header with the queue number, and attributes in network byte order, each
   * padded to four bytes.
   */
  static final class QueueMessages {
    /** The bytes copied from each packet: all of it, at the usual MTU. */
    static final int SHOWN_BYTES = 1_500;

    static final int ACCEPT = 1;
    static final int DROP = 0;

    private static final int SUBSYSTEM = 3 << 8;
    private static final short PACKET = SUBSYSTEM;
    private static final short VERDICT = SUBSYSTEM | 1;
    private static final short CONFIG = SUBSYSTEM | 2;

    private static final int REQUEST = 1;
    private static final int ACKNOWLEDGE = 4;
    private static final int HEADERS = 20;

    private static final int BIND = 1;
    private static final int COPY_PACKET = 2;
    private static final int FAIL_OPEN = 1;

    /** Attribute numbers. */
    private static final int CONFIG_COMMAND = 1;

    private static final int CONFIG_PARAMETERS = 2;
    private static final int CONFIG_LENGTH = 3;
    private static final int CONFIG_MASK = 4;
    private static final int CONFIG_FLAGS = 5;
    private static final int PACKET_HEADER = 1;
    private static final int VERDICT_HEADER = 2;
    private static final int PAYLOAD = 10;

    private QueueMessages() {}

    /** Requests a queue of {@code length} packets that lets packets pass when it is full. */
    static byte[] bind(int queue, int length) {
      ByteBuffer attributes = ByteBuffer.allocate(64);
      begin(attributes, CONFIG_COMMAND, 4).put((byte) BIND).put((byte) 0).putShort((short) 0);
      begin(attributes, CONFIG_PARAMETERS, 5).putInt(SHOWN_BYTES).put((byte) COPY_PACKET);
      attributes.position(Netlink.aligned(attributes.position()));
      begin(attributes, CONFIG_LENGTH, 4).putInt(length);
      begin(attributes, CONFIG_MASK, 4).putInt(FAIL_OPEN);
      begin(attributes, CONFIG_FLAGS, 4).putInt(FAIL_OPEN);
      return message(CONFIG, REQUEST | ACKNOWLEDGE, queue, attributes);
    }

    /** Encodes a packet's verdict: {@link #ACCEPT} or {@link #DROP}. */
    static byte[] verdict(int queue, int packet, int verdict) {
      ByteBuffer attributes = ByteBuffer.allocate(12);
      begin(attributes, VERDICT_HEADER, 8).putInt(verdict).putInt(packet);
      return message(VERDICT, REQUEST, queue, attributes);
    }

    private static ByteBuffer begin(ByteBuffer buffer, int attribute, int length) {
      return buffer
          .order(ByteOrder.nativeOrder())
          .putShort((short) (length + 4))
          .putShort((short) attribute)
          .order(ByteOrder.BIG_ENDIAN);
    }

    private static byte[] message(short type, int flags, int queue, ByteBuffer attributes) {
      int length = HEADERS + attributes.position();
      ByteBuffer message = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
      message.putInt(length).putShort(type).putShort((short) flags).putInt(0).putInt(0);
      message.put((byte) 0).put((byte) 0).order(ByteOrder.BIG_ENDIAN).putShort((short) queue);
      message.put(attributes.flip());
      return message.array();
    }

    /** One read's queued packets, and the kernel's replies: 0 or a negative errno. */
    record Received(List<QueuedPacket> packets, List<Integer> errors) {}

    /** Ignores messages that are neither a packet nor a reply. */
    static Received parse(ByteBuffer from) {
      Received received = new Received(new ArrayList<>(), new ArrayList<>());
      for (Netlink.Part message : Netlink.messages(from)) {
        if (message.type() == Netlink.ERROR && message.body().limit() >= 4) {
          received.errors().add(message.body().getInt(0));
        } else if (message.type() == PACKET && message.body().limit() >= 4) {
          received.packets().add(packet(message.body()));
        }
      }
      return received;
    }

    private static QueuedPacket packet(ByteBuffer message) {
      int queue = Short.toUnsignedInt(message.order(ByteOrder.BIG_ENDIAN).getShort(2));
      int id = 0;
      IpPacket content = IpPacket.EMPTY;
      for (Netlink.Part attribute : Netlink.attributes(message, 4)) {
        ByteBuffer value = attribute.body().order(ByteOrder.BIG_ENDIAN);
        if (attribute.type() == PACKET_HEADER && value.limit() >= 4) {
          id = value.getInt(0);
        } else if (attribute.type() == PAYLOAD && value.limit() >= 20) {
          content = new IpPacket(value);
        }
      }
      return new QueuedPacket(queue, id, content.length(), content.flow(), content);
    }
  }
}
