package dev.assay.checker.history;

import static dev.assay.checker.history.HistoryException.place;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Matches completions to the open invocations of a history, line by line. Used by one thread. */
public final class OpenOperations {
  private final Map<Object, Open> open = new HashMap<>();
  private final BiConsumer<Entry, String> inconsistent;
  private long lastIndex = -1;
  private long invoked;

  /** An invocation and its number among all invocations, from 0. */
  record Open(Entry invoke, long number) {}

  /** {@code inconsistent} receives each line that contradicts earlier ones, and may throw. */
  OpenOperations(BiConsumer<Entry, String> inconsistent) {
    this.inconsistent = inconsistent;
  }

  /** What both lines of an operation share: its id, or else its sequential process. */
  public static Object identity(Entry entry) {
    return entry.op() >= 0 ? (Object) entry.op() : entry.actor();
  }

  /** Checks that indexes increase; call it first for every line. */
  void advance(Entry entry) {
    if (entry.index() <= lastIndex) {
      inconsistent.accept(
          entry, "this entry follows %s, but indexes must increase".formatted(place(lastIndex)));
    }
    lastIndex = entry.index();
  }

  void invoke(Entry entry) {
    Open before = open.put(identity(entry), new Open(entry, invoked++));
    if (before != null) {
      inconsistent.accept(
          entry,
          "process %s invokes an operation while its operation at %s is still open"
              .formatted(entry.actor(), place(before.invoke().index())));
    }
  }

  /** Closes and returns the operation that this line completes; null if none is open. */
  @Nullable Open complete(Entry entry) {
    Open begun = open.remove(identity(entry));
    if (begun == null) {
      // In Jepsen's format both lines of a nemesis operation are "info".
      if (entry.actor() instanceof Actor.Client) {
        inconsistent.accept(entry, "this completion has no open invocation");
      }
      return null;
    }
    Entry invoke = begun.invoke();
    if (!invoke.f().equals(entry.f()) || !invoke.actor().equals(entry.actor())) {
      inconsistent.accept(
          entry,
          "the %s completed by process %s does not match the %s invoked by process %s at %s"
              .formatted(
                  entry.f(), entry.actor(), invoke.f(), invoke.actor(), place(invoke.index())));
    }
    return begun;
  }
}
