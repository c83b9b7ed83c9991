package dev.assay.virtual.net;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;

/** The values of one socket's options. A time is kept in nanoseconds, and 0 means none. */
public final class Options {
  /** Linux's default size of a buffer, and the most that a program may ask for. */
  static final int BUFFER_BYTES = 212_992;

  private static final int MOST_FORCED_BYTES = 32 << 20;
  private static final int LEAST_SEND_BYTES = 4_608;
  private static final int LEAST_RECEIVE_BYTES = 2_304;
  private static final long SECOND = 1_000_000_000;
  private static final long MICROSECOND = 1_000;
  private static final long LONGEST_SECONDS = Integer.MAX_VALUE;

  private final Map<Option, Long> values = new EnumMap<>(Option.class);

  public long get(Option option) {
    return get(option, option.kind == Option.Kind.BUFFER ? BUFFER_BYTES : option.initial);
  }

  long get(Option option, long unset) {
    Long value = values.get(option);
    return value == null ? unset : value;
  }

  public boolean isOn(Option option) {
    return get(option) != 0;
  }

  /** Whether closing resets the connection, as a linger time of 0 asks. */
  boolean aborts() {
    return get(Option.SO_LINGER) == 1;
  }

  void inherit(Options listener) {
    values.putAll(listener.values);
  }

  /** Takes the argument of {@code setsockopt}. */
  void set(Option option, byte[] value) {
    ByteBuffer in = Bytes.wrap(value);
    boolean oneByte = option.level == Option.Level.IP && value.length > 0 && value.length < 4;
    Errno.require(oneByte || value.length >= size(option), Errno.EINVAL);
    int number = oneByte ? value[0] & 0xff : in.getInt();
    long parsed =
        switch (option.kind) {
          case FLAG -> number == 0 ? 0 : 1;
          case NUMBER -> number(option, number);
          case BUFFER -> Integer.toUnsignedLong(number);
          case LINGER -> number == 0 ? 0 : (long) in.getInt() << Integer.SIZE | 1;
          case TIME -> nanos(in.getLong(0), in.getLong(Long.BYTES));
        };
    if (option.kind == Option.Kind.BUFFER) {
      setBuffer(option, parsed);
    } else {
      values.put(option, parsed);
    }
  }

  /** Linux doubles the size. Only root may force a larger one there, but any guest may here. */
  private void setBuffer(Option option, long bytes) {
    boolean sending = option == Option.SO_SNDBUF || option == Option.SO_SNDBUFFORCE;
    boolean forced = option == Option.SO_SNDBUFFORCE || option == Option.SO_RCVBUFFORCE;
    values.put(
        sending ? Option.SO_SNDBUF : Option.SO_RCVBUF,
        Math.max(
            sending ? LEAST_SEND_BYTES : LEAST_RECEIVE_BYTES,
            2 * Math.min(bytes, forced ? MOST_FORCED_BYTES : BUFFER_BYTES)));
  }

  private static int number(Option option, int value) {
    boolean resets =
        (value == -1 && option.most == 255) || (value == 0 && option == Option.TCP_MAXSEG);
    Errno.require(
        resets || (value >= option.least && value <= option.most),
        option == Option.SO_PRIORITY ? Errno.EPERM : Errno.EINVAL);
    return resets ? option.initial : value;
  }

  private static long nanos(long seconds, long micros) {
    Errno.require(micros >= 0 && micros < SECOND / MICROSECOND, Errno.EDOM);
    return seconds < 0 ? 1 : Math.min(seconds, LONGEST_SECONDS) * SECOND + micros * MICROSECOND;
  }

  private static int size(Option option) {
    return switch (option.kind) {
      case LINGER -> Long.BYTES;
      case TIME -> 2 * Long.BYTES;
      default -> Integer.BYTES;
    };
  }

  /** The result of {@code getsockopt}. */
  public byte[] bytes(Option option) {
    long value = get(option);
    return switch (option.kind) {
      case LINGER -> Bytes.ofLongs(value);
      case TIME -> Bytes.ofLongs(value / SECOND, value % SECOND / MICROSECOND);
      default -> Bytes.ofInts((int) value);
    };
  }
}
