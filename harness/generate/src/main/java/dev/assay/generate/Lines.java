package dev.assay.generate;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Hint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Emits the lines of a history in order, as a runner would have recorded them. */
final class Lines {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Consumer<Entry> sink;
  final Sessions sessions;
  private final long nanosPerLine;
  private long count;
  private long operations;
  private long passedNanos;

  /** A line takes 1 ms in a run, where sessions can time out, and 1 microsecond otherwise. */
  Lines(Consumer<Entry> sink, Sessions sessions) {
    this.sink = sink;
    this.sessions = sessions;
    this.nanosPerLine = sessions.nodes.isEmpty() ? 1_000 : NANOS_PER_MILLI;
  }

  /** An operation that has been invoked. */
  record Begun(long op, int process, @Nullable String key, Request request) {}

  /** Invokes an operation, and connects its process if it has no session. */
  Begun begin(int process, @Nullable String key, Request request) {
    String own = request.key() == null ? key : request.key();
    Begun begun = new Begun(operations++, process, own, request);
    write(begun, new Answer(EntryType.INVOKE, request.value(), null), null);
    if (sessions.connect(process)) {
      session(process, "connected");
    }
    return begun;
  }

  void end(Begun begun, Answer answer, @Nullable Hint hint) {
    write(begun, answer, hint);
    sessions.completed(begun.process());
  }

  /** Completes an operation as indeterminate. */
  void lose(Begun begun, @Nullable Object value) {
    write(begun, new Answer(EntryType.INFO, value, "timeout"), null);
  }

  /** Records a notification to a process; returns the line's index. */
  long deliver(Sessions.Notice notice) {
    Actor process = new Actor.Client(notice.process());
    return event(process, notice.f(), notice.key(), notice.value());
  }

  /** Ends a process's session and records the expiry event; returns the line's index. */
  long expire(int process) {
    long index = session(process, "expired");
    sessions.end(process);
    return index;
  }

  private long session(int process, String state) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("state", state);
    value.put("session", String.valueOf(sessions.of(process)));
    if (state.equals("connected")) {
      value.put("timeoutMillis", Sessions.TIMEOUT_MILLIS);
      value.put("node", String.valueOf(sessions.node(process)));
    }
    return event(new Actor.Client(process), "session", null, value);
  }

  /** Records an event of the runner. */
  void event(String f, Object value) {
    event(new Actor.Nemesis(), f, null, value);
  }

  void pass(long millis) {
    passedNanos += millis * NANOS_PER_MILLI;
  }

  /** The number of lines so far, which is the index of the next one. */
  long count() {
    return count;
  }

  private void write(Begun begun, Answer answer, @Nullable Hint hint) {
    Actor client = new Actor.Client(begun.process());
    write(client, begun.request().f(), begun.op(), begun.key(), answer, hint);
  }

  private long event(Actor actor, String f, @Nullable String key, Object value) {
    write(actor, f, -1, key, new Answer(EntryType.EVENT, value, null), null);
    return count - 1;
  }

  private void write(
      Actor actor, String f, long op, @Nullable String key, Answer answer, @Nullable Hint hint) {
    String node = actor instanceof Actor.Client(int process, _) ? sessions.node(process) : null;
    String session = actor instanceof Actor.Client(int process, _) ? sessions.of(process) : null;
    long time = count * nanosPerLine + passedNanos;
    EntryType type = answer.type();
    Object value = answer.value();
    String error = answer.error();
    sink.accept(
        new Entry(count++, time, type, actor, f, op, key, value, error, node, session, hint));
  }
}
