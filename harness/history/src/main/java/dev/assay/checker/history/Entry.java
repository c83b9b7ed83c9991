package dev.assay.checker.history;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One line of a history, as {@code history.jsonl} holds it.
 *
 * @param index position in the history, dense from 0
 * @param time monotonic nanoseconds since the run began; -1 if not recorded
 * @param f the function: {@code read}, {@code write}, {@code cas}, {@code add}, ...
 * @param op the operation's id, equal on invocation and completion; -1 if not recorded
 * @param key the object operated on, if there are several
 * @param value argument or result: {@link Boolean}, {@link Long}, {@link Double}, {@link String},
 *     {@link Nil}, or a list or string-keyed map of these; Java's null if the line has no value.
 *     Whole numbers of other types, including {@code 1.0}, become {@link Long}
 * @param error why the operation failed or is indeterminate
 * @param node the node that the client was connected to
 * @param session the session that the operation was part of
 * @param hint an order that the server reported
 * @param answered for a {@code fail}: whether a working server refused the operation; null if the
 *     client did not state it
 * @param answeredBy for a completion of a client that chooses its server: the node that handled the
 *     operation, or empty if that is unknown; null if the client uses only {@code node}
 */
public record Entry(
    long index,
    long time,
    EntryType type,
    Actor actor,
    String f,
    long op,
    @Nullable String key,
    @Nullable Object value,
    @Nullable String error,
    @Nullable String node,
    @Nullable String session,
    @Nullable Hint hint,
    @Nullable Boolean answered,
    @Nullable String answeredBy) {
  public Entry {
    value = value == null ? null : PlainValue.of(value);
  }

  /** An entry without {@code answered} and {@code answeredBy}. */
  public Entry(
      long index,
      long time,
      EntryType type,
      Actor actor,
      String f,
      long op,
      @Nullable String key,
      @Nullable Object value,
      @Nullable String error,
      @Nullable String node,
      @Nullable String session,
      @Nullable Hint hint) {
    this(index, time, type, actor, f, op, key, value, error, node, session, hint, null, null);
  }

  /** A minimal entry, with no time, operation id, key or other optional field. */
  public static Entry line(
      long index, EntryType type, Actor actor, String f, @Nullable Object value) {
    return new Entry(index, -1, type, actor, f, -1, null, value, null, null, null, null);
  }

  public Entry withIndex(long other) {
    return copy(other, time, type, actor, f, op, key, value, error, node, session, hint);
  }

  public Entry withTime(long other) {
    return copy(index, other, type, actor, f, op, key, value, error, node, session, hint);
  }

  public Entry withType(EntryType other) {
    return copy(index, time, other, actor, f, op, key, value, error, node, session, hint);
  }

  public Entry withActor(Actor other) {
    return copy(index, time, type, other, f, op, key, value, error, node, session, hint);
  }

  public Entry withF(String other) {
    return copy(index, time, type, actor, other, op, key, value, error, node, session, hint);
  }

  public Entry withOp(long other) {
    return copy(index, time, type, actor, f, other, key, value, error, node, session, hint);
  }

  public Entry withKey(@Nullable String other) {
    return copy(index, time, type, actor, f, op, other, value, error, node, session, hint);
  }

  public Entry withValue(@Nullable Object other) {
    return copy(index, time, type, actor, f, op, key, other, error, node, session, hint);
  }

  public Entry withError(@Nullable String other) {
    return copy(index, time, type, actor, f, op, key, value, other, node, session, hint);
  }

  public Entry withNode(@Nullable String other) {
    return copy(index, time, type, actor, f, op, key, value, error, other, session, hint);
  }

  public Entry withSession(@Nullable String other) {
    return copy(index, time, type, actor, f, op, key, value, error, node, other, hint);
  }

  public Entry withHint(@Nullable Hint other) {
    return copy(index, time, type, actor, f, op, key, value, error, node, session, other);
  }

  /** An entry with these fields, and this one's {@link #answered} and {@link #answeredBy}. */
  private Entry copy(
      long index,
      long time,
      EntryType type,
      Actor actor,
      String f,
      long op,
      @Nullable String key,
      @Nullable Object value,
      @Nullable String error,
      @Nullable String node,
      @Nullable String session,
      @Nullable Hint hint) {
    return new Entry(
        index,
        time,
        type,
        actor,
        f,
        op,
        key,
        value,
        error,
        node,
        session,
        hint,
        answered,
        answeredBy);
  }

  /** A copy with other values of {@link #answered} and {@link #answeredBy}. */
  public Entry withAnswer(@Nullable Boolean refused, @Nullable String by) {
    return new Entry(
        index, time, type, actor, f, op, key, value, error, node, session, hint, refused, by);
  }

  /** The time for display: {@code 12.5031 s}, or {@code line 7} if none was recorded. */
  public String moment() {
    return time < 0 ? "line " + (index + 1) : moment(time);
  }

  /** A time of a history, for display. */
  public static String moment(long nanos) {
    // In the first 10 ms, as in a short generated history, four places make all times look alike.
    String format = nanos < 10_000_000 && nanos % 100_000 >= 1_000 ? "%.6f s" : "%.4f s";
    return String.format(Locale.ROOT, format, nanos / 1e9);
  }
}
