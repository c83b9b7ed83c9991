package dev.assay.server.runtime;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.LongSummaryStatistics;
import java.util.function.Supplier;

/** The statistics of one client connection, for operators. Loop thread only. */
final class ClientView {
  private final Channel channel;
  final Traffic own = new Traffic();
  Supplier<String> lastOperation = () -> "NA";
  private final Traffic all;

  /** The arrival time of each unanswered request, in nanoseconds. */
  private final ArrayDeque<Long> waiting = new ArrayDeque<>();

  private final long established = SystemClock.wallMillis();
  private long session;
  private int timeoutMillis;
  private int lastXid;
  private long lastPosition;
  private long lastNanos;
  private long lastMillis;

  /** Packet counts and latencies in milliseconds, of one connection or of all. */
  static final class Traffic {
    long received;
    long sent;
    LongSummaryStatistics millis = new LongSummaryStatistics();

    void reset() {
      received = 0;
      sent = 0;
      millis = new LongSummaryStatistics();
    }
  }

  ClientView(Channel channel, Traffic all) {
    this.channel = channel;
    this.all = all;
  }

  /** The remote address, without its port. */
  static String host(Channel channel) {
    return channel.remoteAddress() instanceof InetSocketAddress client
        ? client.getAddress().getHostAddress()
        : "an unknown address";
  }

  void received() {
    own.received++;
    all.received++;
  }

  void asked(ClientRequest request) {
    if (!(request instanceof ClientRequest.Ping || request instanceof ClientRequest.Connect)) {
      waiting.add(SystemClock.nanos());
    }
  }

  void answered(ClientReply reply) {
    own.sent++;
    all.sent++;
    if (reply instanceof ClientReply.Connected open) {
      session = open.session();
      timeoutMillis = open.timeoutMillis();
    } else if (reply instanceof ClientReply.Answer answer && !waiting.isEmpty()) {
      lastNanos = SystemClock.nanos();
      lastMillis = (lastNanos - waiting.remove()) / 1_000_000;
      own.millis.accept(lastMillis);
      all.millis.accept(lastMillis);
      lastXid = answer.xid();
      lastPosition = answer.position();
    }
  }

  int unanswered() {
    return waiting.size();
  }

  /** All of ZooKeeper's fields in its order, because monitors match them with one pattern. */
  private String details() {
    long max = Math.max(0, own.millis.getMax());
    long min = Math.min(max, own.millis.getMin());
    return ",sid=0x%x,lop=%s,est=%d".formatted(session, lastOperation.get(), established)
        + ",to=%d,lcxid=0x%x,lzxid=0x%x".formatted(timeoutMillis, lastXid, lastPosition)
        + ",lresp=%d,llat=%d".formatted(lastNanos / 1_000_000, lastMillis)
        + ",minlat=%d,avglat=%d,maxlat=%d".formatted(min, (long) own.millis.getAverage(), max);
  }

  /** A line in the format of ZooKeeper's {@code stat} (brief) or {@code cons}. */
  String line(boolean brief) {
    String more = brief || session == 0 ? "" : details();
    int reads = channel.config().isAutoRead() ? 1 : 0;
    return " %s[%d](queued=%d,recved=%d,sent=%d%s)%n"
        .formatted(channel.remoteAddress(), reads, waiting.size(), own.received, own.sent, more);
  }
}
