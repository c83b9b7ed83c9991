package raft;

import io.microraft.statemachine.StateMachine;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The state machine. A change is a line such as "cas KEY 4 6", and its result is the answer. */
final class Values implements StateMachine {
  /** The index of the last applied change, and a running hash of all changes up to it. */
  record Applied(long index, long digest) implements Serializable {}

  /** A query, which is not in the log and so not in the hash. */
  record Read(String request) {}

  private record Snapshot(Map<String, String> values, Applied applied) implements Serializable {}

  private Map<String, String> values = new TreeMap<>();
  private volatile Applied applied = new Applied(0, 0);

  /** Any thread may call this. */
  Applied applied() {
    return applied;
  }

  @Override
  public Object runOperation(long index, Object operation) {
    if (operation instanceof Read read) {
      String[] words = read.request().split(" ", -1);
      String value = values.getOrDefault(words[1], "");
      return words[0].equals("elements") ? "ok [" + value + "]" : "ok " + value;
    }
    applied = new Applied(index, applied.digest() * 1_000_003 + operation.hashCode());
    String[] words = ((String) operation).split(" ", -1);
    switch (words[0]) {
      case "write" -> values.put(words[1], words[2]);
      case "delete" -> values.remove(words[1]);
      case "add" -> values.merge(words[1], words[2], (old, added) -> old + "," + added);
      case "cas" -> {
        return values.replace(words[1], words[2], words[3]) ? "ok" : "fail mismatch";
      }
      default -> {} // the first entry of a term
    }
    return "ok";
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    chunks.accept(new Snapshot(new TreeMap<>(values), applied));
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    Snapshot snapshot = (Snapshot) chunks.get(0);
    values = new TreeMap<>(snapshot.values());
    applied = snapshot.applied();
  }

  @Override
  public Object getNewTermOperation() {
    return "new-term";
  }
}
