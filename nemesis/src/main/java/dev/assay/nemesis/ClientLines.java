package dev.assay.nemesis;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.HistorySink;
import dev.assay.core.spi.Driver;
import java.util.ArrayList;
import java.util.List;

/** Lets a fault wait for a client's invocation or completion. Confined to the driver. */
public final class ClientLines implements HistorySink {
  private final HistorySink sink;
  private final Driver driver;
  private final List<Waiting> waiting = new ArrayList<>();

  private record Waiting(String what, String node, Runnable task) {}

  /** Passes each entry to {@code sink} before running any task that waits for it. */
  public ClientLines(HistorySink sink, Driver driver) {
    this.sink = sink;
    this.driver = driver;
  }

  @Override
  public void append(Entry entry) {
    sink.append(entry);
    if (waiting.isEmpty()
        || entry.type() == EntryType.EVENT
        || !(entry.actor() instanceof Actor.Client)) {
      return;
    }
    String what = word(entry);
    for (Waiting each : List.copyOf(waiting)) {
      if (each.what().equals(what) && each.node().equals(entry.node()) && waiting.remove(each)) {
        each.task().run();
      }
    }
  }

  /** An entry's type and function, such as {@code ok write}. */
  static String word(Entry entry) {
    return entry.type().word() + " " + entry.f();
  }

  /** Runs a task once: after this node's next matching client entry, or after {@code nanos}. */
  void await(String what, String node, long nanos, Runnable task) {
    Waiting mine = new Waiting(what, node, task);
    waiting.add(mine);
    driver.at(
        driver.now() + nanos,
        () -> {
          if (waiting.remove(mine)) {
            task.run();
          }
        });
  }
}
