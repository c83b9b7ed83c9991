package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.history.fault.NemesisEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets a shrunk run send only some of its operations. The others reach neither a node nor the
 * history, but count as successful for the generator and the cues, which thus go on as before.
 *
 * <p>An operation's <em>name</em> survives the omission of others. It is the number of fault steps
 * so far, then {@code write} or a read's node and key, and then how many like it came before:
 * {@code 3/write/0} or {@code 3/n2:k/1}.
 */
public final class OperationChoice {
  /** Stands for the names of all operations. */
  public static final String ALL = "*";

  private static final String FINAL = "final";

  private final Set<String> chosen;
  private final List<String> reads;
  private final List<String> sent = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private boolean all;
  private int steps;
  private boolean ending;

  /** {@code reads} are the workload's operations that change nothing. */
  public OperationChoice(List<String> chosen, List<String> reads) {
    this.chosen = new TreeSet<>(chosen);
    this.reads = reads;
    this.all = chosen.contains(ALL);
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    steps += isStep(entry) ? 1 : 0;
    ending |= entry.type() == EntryType.EVENT && FINAL.equals(entry.value());
  }

  /** An action ends by itself, at no fixed place among the steps. */
  public static boolean isStep(Entry entry) {
    return entry.type() == EntryType.INVOKE && NemesisEntry.of(entry) != NemesisEntry.OTHER;
  }

  boolean sends(Scheduler.OpenOperation open) {
    String what =
        reads.contains(open.operation().f())
            ? (open.node() + ":" + open.operation().key()).replaceAll("\\s", "_")
            : "write";
    String kind = (ending ? FINAL : "" + steps) + "/" + what;
    String name = kind + "/" + (counts.merge(kind, 1, Integer::sum) - 1);
    return (all || chosen.contains(name)) && sent.add(name);
  }

  /** Omits nothing from now on. */
  public void sendAll() {
    all = true;
  }

  /** The names of the history's operations, in the order of their invocations. */
  public List<String> sent() {
    return List.copyOf(sent);
  }

  /** An operation's name in a run that lacks the steps with these numbers, counted from 0. */
  public static String withoutSteps(String name, List<Integer> removed) {
    String[] parts = name.split("/", 2);
    if (parts.length < 2 || parts[0].equals(FINAL)) {
      return name;
    }
    int before = Integer.parseInt(parts[0]);
    return (before - removed.stream().filter(step -> step < before).count()) + "/" + parts[1];
  }
}
