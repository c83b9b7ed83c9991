package dev.assay.cluster.linux;

import java.nio.ByteBuffer;

/** The first bytes of an IPv4 packet, in network byte order. Fields beyond them read as zero. */
public record IpPacket(ByteBuffer bytes) {
  public static final IpPacket EMPTY = new IpPacket(ByteBuffer.allocate(0));

  private static final int TCP = 6;
  private static final int UDP = 17;
  private static final int UDP_HEADER = 8;
  private static final int FIN = 1;
  private static final int SYN = 2;
  private static final int RST = 4;
  private static final int ACK = 16;

  private int field(int offset, int size) {
    int value = 0;
    for (int at = offset; at < offset + size; at++) {
      value = (value << 8) | (at < bytes.limit() ? Byte.toUnsignedInt(bytes.get(at)) : 0);
    }
    return value;
  }

  private int ipHeader() {
    return (field(0, 1) & 0xf) * 4;
  }

  private int headers() {
    return ipHeader() + (tcp() ? (field(ipHeader() + 12, 1) >> 4) * 4 : UDP_HEADER);
  }

  private int flags() {
    return tcp() ? field(ipHeader() + 13, 1) : 0;
  }

  int length() {
    return field(2, 2);
  }

  int destination() {
    return field(16, 4);
  }

  /** The protocol and the ports. */
  long flow() {
    return ((long) field(9, 1) << 32) | ((long) sourcePort() << 16) | destinationPort();
  }

  /** Whether all of the packet's bytes are here. */
  public boolean whole() {
    return length() == bytes.limit() && headers() <= length();
  }

  public boolean tcp() {
    return field(9, 1) == TCP;
  }

  public boolean udp() {
    return field(9, 1) == UDP;
  }

  public int sourcePort() {
    return tcp() || udp() ? field(ipHeader(), 2) : 0;
  }

  public int destinationPort() {
    return tcp() || udp() ? field(ipHeader() + 2, 2) : 0;
  }

  /** The number of bytes of TCP or UDP data. */
  public int payload() {
    return tcp() || udp() ? Math.max(0, length() - headers()) : 0;
  }

  /** The first four bytes of the data. */
  public int firstInt() {
    return field(headers(), 4);
  }

  public boolean opens() {
    return (flags() & SYN) != 0;
  }

  /** Whether it is a pure ACK or part of a handshake. */
  public boolean control() {
    return tcp() && payload() == 0 && (flags() & (FIN | RST)) == 0;
  }

  /** Whether it acknowledges data of an established connection. */
  public boolean acknowledges() {
    return (flags() & (SYN | RST | ACK)) == ACK;
  }

  public int acknowledged() {
    return field(ipHeader() + 8, 4);
  }

  /** The sequence number that follows a segment's data. */
  public int sequenceEnd() {
    return field(ipHeader() + 4, 4) + payload();
  }

  /** A pure ACK with the headers of this segment. */
  public IpPacket withoutData() {
    return segment(headers(), ACK, acknowledged());
  }

  /** This {@link #whole} segment with another acknowledgment number. */
  public IpPacket acknowledging(int number) {
    return segment(length(), flags(), number);
  }

  /** The kernel fills in the IP checksum, but not that of TCP. */
  private IpPacket segment(int length, int flags, int acknowledged) {
    int tcp = ipHeader();
    ByteBuffer copy = ByteBuffer.allocate(length).put(0, bytes, 0, length);
    copy.putShort(2, (short) length).putInt(tcp + 8, acknowledged);
    copy.put(tcp + 13, (byte) flags).putShort(tcp + 16, (short) 0);
    IpPacket made = new IpPacket(copy);
    int sum = field(12, 2) + field(14, 2) + field(16, 2) + field(18, 2) + TCP + length - tcp;
    for (int at = tcp; at < length; at += 2) {
      sum += made.field(at, 2);
    }
    sum = (sum & 0xffff) + (sum >>> 16);
    copy.putShort(tcp + 16, (short) ~(sum + (sum >>> 16)));
    return made;
  }
}
