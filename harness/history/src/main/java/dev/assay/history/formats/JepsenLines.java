package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adapts entries to the rules of Jepsen, Knossos and Elle: a process is sequential, its next line
 * completes its open operation, and after {@code :info} it invokes nothing more. So events go to a
 * process without operations, and a client's overlapping request gets a process of its own. Nemesis
 * lines are all {@code :info}. A completion repeats its invocation's value where that would
 * otherwise be lost.
 */
final class JepsenLines {
  /** The process that events are assigned to. */
  private static final String EVENT = "event";

  /** The first process number for overlapping requests. */
  private static final int FIRST_FURTHER = 1_000_000_000;

  /**
   * A line's fields as Jepsen expects them. {@code process} is a number or a name; {@code repeated}
   * means that the line had no value and {@code value} is the invocation's.
   */
  record Adapted(Object process, EntryType type, @Nullable Object value, boolean repeated) {}

  private record Open(int process, @Nullable Object value) {}

  private final Set<Integer> busy = new HashSet<>();
  private final Map<Long, Open> open = new HashMap<>();
  private final Deque<Integer> free = new ArrayDeque<>();
  private int further = FIRST_FURTHER;

  /** Must be called once for each line, in order. */
  Adapted adapt(Entry entry) {
    boolean event = entry.type() == EntryType.EVENT;
    return switch (entry.actor()) {
      case Actor.Client(int number, _) when !event -> ofClient(entry, number);
      case Actor.Node(String name) when !event -> // A client that has a name.
          new Adapted(name, entry.type(), entry.value(), false);
      case Actor.Node(String name) -> info(entry, name);
      case Actor.Nemesis _ when !event -> info(entry, "nemesis");
      case Actor.Client _, Actor.Nemesis _ -> info(entry, EVENT);
    };
  }

  private static Adapted info(Entry entry, String name) {
    return new Adapted(name, EntryType.INFO, entry.value(), false);
  }

  private Adapted ofClient(Entry entry, int number) {
    long identity = entry.op() >= 0 ? entry.op() : -1L - number;
    if (entry.type() == EntryType.INVOKE) {
      int process = busy.add(number) ? number : free.isEmpty() ? further++ : free.pop();
      open.put(identity, new Open(process, entry.value()));
      return new Adapted((long) process, entry.type(), entry.value(), false);
    }
    Open begun = open.remove(identity);
    if (begun == null) {
      return new Adapted((long) number, entry.type(), entry.value(), false);
    }
    if (entry.type() != EntryType.INFO) {
      if (begun.process() == number) {
        busy.remove(number);
      } else {
        free.push(begun.process());
      }
    }
    boolean repeated = entry.value() == null && isLost(begun.value(), entry);
    Object value = repeated ? begun.value() : entry.value();
    return new Adapted((long) begun.process(), entry.type(), value, repeated);
  }

  /** Whether to repeat the argument; never for a successful read, whose value is a result. */
  private static boolean isLost(@Nullable Object asked, Entry done) {
    return asked != null
        && asked != Nil.NIL
        && (done.type() != EntryType.OK || !RecordedHistory.FINDING.contains(done.f()));
  }
}
