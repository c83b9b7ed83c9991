package dev.assay.virtual.net;

import dev.assay.core.spi.Driver;
import dev.assay.virtual.linux.Errno;

/**
 * Ends a connection whose peer does not answer: after the retransmissions of a SYN or of data,
 * after {@code TCP_USER_TIMEOUT}, or after the probes of keep-alive. Acknowledgements and probes
 * are not sent as packets. They succeed if both directions are passable at that moment.
 */
final class TcpTimers {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;
  private static final long NEVER = Long.MAX_VALUE;

  /** What Linux's default of 15 retransmissions ({@code tcp_retries2}) amounts to. */
  private static final long RETRANSMISSION_LIMIT = 924_600 * MILLISECOND;

  private static final long LONGEST_BACKOFF = 120 * SECOND;

  private final StreamSocket socket;
  private final Options options;
  private final Driver driver;

  /** Since when sent data has waited for an acknowledgement. */
  private long waitingSince = NEVER;

  private int inFlight;
  private long heard;
  private int probes;
  private long alarm = NEVER;

  TcpTimers(StreamSocket socket) {
    this.socket = socket;
    this.options = socket.options;
    this.driver = socket.host.network.driver;
  }

  /** A SYN or data has been sent. */
  void sent() {
    inFlight++;
    waitingSince = Math.min(waitingSince, driver.now());
    if (options.isOn(Option.TCP_USER_TIMEOUT)) {
      watch();
    }
  }

  /** The oldest packet has arrived, but the way back may be blocked. */
  void delivered(boolean acknowledged) {
    inFlight--;
    if (acknowledged) {
      heard();
      waitingSince = inFlight > 0 ? driver.now() : NEVER;
    }
    if (!acknowledged || options.isOn(Option.SO_KEEPALIVE)) {
      watch();
    }
  }

  void heard() {
    heard = driver.now();
    probes = 0;
  }

  /** The connection has been established or has failed. */
  void restart() {
    inFlight = 0;
    waitingSince = NEVER;
    heard();
    watch();
  }

  /** Sets an alarm for the next deadline. Most connections never need one. */
  void watch() {
    long due = Math.max(driver.now(), next());
    if (due < alarm) {
      alarm = due;
      driver.at(due, () -> ring(due));
    }
  }

  private long next() {
    if (!socket.canTimeOut()) {
      return NEVER;
    }
    if (waitingSince != NEVER) {
      long end = waitingSince + limit();
      return inFlight > 0 ? end : Math.min(end, driver.now() + Wire.RETRANSMISSION_NANOS);
    }
    long seconds = options.get(Option.TCP_KEEPIDLE) + probes * options.get(Option.TCP_KEEPINTVL);
    return options.isOn(Option.SO_KEEPALIVE) ? heard + seconds * SECOND : NEVER;
  }

  private long limit() {
    long own = options.get(Option.TCP_USER_TIMEOUT) * MILLISECOND;
    if (!socket.isConnecting()) {
      return own > 0 ? own : RETRANSMISSION_LIMIT;
    }
    long sum = 0;
    long backoff = SECOND;
    for (long sends = options.get(Option.TCP_SYNCNT); sends >= 0; sends--) {
      sum += backoff;
      backoff = Math.min(2 * backoff, LONGEST_BACKOFF);
    }
    return own > 0 ? Math.min(own, sum) : sum;
  }

  private void ring(long due) {
    if (alarm != due) {
      return;
    }
    alarm = NEVER;
    if (socket.canTimeOut() && waitingSince != NEVER) {
      retransmit();
    } else if (next() <= driver.now()) {
      probe();
    }
    watch();
  }

  private void retransmit() {
    if (inFlight == 0 && socket.reachesPeer()) {
      waitingSince = NEVER;
      heard();
    } else if (driver.now() - waitingSince >= limit()) {
      socket.timeOut();
    }
  }

  private void probe() {
    long own = options.get(Option.TCP_USER_TIMEOUT) * MILLISECOND;
    boolean exhausted =
        own > 0
            ? probes > 0 && driver.now() - heard >= own
            : probes >= options.get(Option.TCP_KEEPCNT);
    if (exhausted) {
      socket.timeOut();
    } else if (!socket.reachesPeer()) {
      probes++;
    } else if (socket.isHalfOpen()) {
      socket.broken(Errno.ECONNRESET);
    } else {
      heard();
    }
  }
}
