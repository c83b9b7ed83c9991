package dev.assay.checker.situation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the recogniser with a search through the whole history, for faults of a register. */
final class SituationDifferentialTest {
  private static final int HISTORIES = 1_000;
  private static final long ANSWER_NANOS = 20_000_000;
  private static final List<String> KINDS = List.of("partition", "kill", "pause");

  /** A fault, with the indices of its first line and of the first line of its heal. */
  private record Fault(String kind, String node, int begins, int heals) {}

  /** An operation, with its completion if that is a success. */
  private record Operation(Entry asked, @Nullable Entry done) {
    boolean succeeded(String f) {
      return done != null && asked.f().matches(f);
    }

    long doneAt() {
      return done == null ? Long.MAX_VALUE : done.index();
    }
  }

  @Test
  void bothCountTheSameSituations() {
    Set<String> all = new TreeSet<>();
    for (long seed = 0; seed < HISTORIES; seed++) {
      List<Fault> faults = new ArrayList<>();
      List<Entry> history = history(new Random(seed), faults);
      List<Operation> operations = operations(history);
      Map<String, Long> expected = new TreeMap<>();
      for (Fault fault : faults.stream().filter(it -> isComplete(it, operations)).toList()) {
        String id = id(fault, history, operations);
        expected.merge(id, 1L, Long::sum);
        if (faults.stream().anyMatch(earlier -> recoversFrom(earlier, fault, operations))) {
          expected.merge(id + "/recovery", 1L, Long::sum);
        }
        if (hitsReturnedLeader(fault, history)) {
          expected.merge(id + "/return", 1L, Long::sum);
        }
        if (hitsFreshLeader(fault, faults, history, operations)) {
          expected.merge(id + "/fresh", 1L, Long::sum);
        }
      }
      assertThat(SituationRecogniser.count(history)).as("seed %d", seed).isEqualTo(expected);
      all.addAll(expected.keySet());
    }
    assertThat(all)
        .as("single situations")
        .filteredOn(id -> !id.matches(".*/(re\\w+|fresh)"))
        .hasSize(18);
    for (String pair : List.of("/recovery", "/return", "/fresh")) {
      assertThat(all).anyMatch(id -> id.endsWith(pair));
    }
  }

  private static List<Entry> history(Random random, List<Fault> faults) {
    Story story = Story.of("register", "read", "write");
    IntStream.range(0, 3).forEach(client -> story.ok(client, "read", "x"));
    Map<Integer, Entry> open = new HashMap<>();
    for (int round = 0; round < 3; round++) {
      String kind = KINDS.get(random.nextInt(KINDS.size()));
      String node = "n" + random.nextInt(1, 4);
      int begins = story.entries.size();
      work(kind.equals("partition") ? story.cutOff(node) : story.inject(kind, node), open, random);
      faults.add(new Fault(kind, node, begins, story.entries.size()));
      work(story.heal(), open, random);
    }
    return story.entries;
  }

  private static void work(Story story, Map<Integer, Entry> open, Random random) {
    if (random.nextInt(5) == 0) {
      story.leads("n" + random.nextInt(1, 4));
      return;
    }
    for (int left = random.nextInt(30); left > 0; left--) {
      int client = random.nextInt(3);
      Entry asked = open.remove(client);
      if (asked == null) {
        story.ask(
            client, random.nextBoolean() ? "read" : "write", random.nextBoolean() ? "x" : "y");
        open.put(client, story.entries.getLast());
      } else {
        EntryType type = random.nextInt(4) == 0 ? EntryType.FAIL : EntryType.OK;
        story.answer(client, type, asked.f(), String.valueOf(asked.key()), null);
      }
      if (random.nextInt(15) == 0) {
        story.leads("n" + random.nextInt(1, 4));
      }
      story.after(random.nextInt(10));
    }
  }

  private static List<Operation> operations(List<Entry> history) {
    return history.stream()
        .filter(it -> it.type() == EntryType.INVOKE && it.actor() instanceof Actor.Client)
        .map(asked ->
            new Operation(
                asked,
                history.stream()
                    .filter(it -> it.index() > asked.index() && it.actor().equals(asked.actor()))
                    .findFirst()
                    .filter(it -> it.type() == EntryType.OK)
                    .orElse(null)))
        .toList();
  }

  /** After the heal, a write succeeds anywhere, and a read on the node that was hit. */
  private static boolean isComplete(Fault fault, List<Operation> operations) {
    List<Operation> later =
        operations.stream().filter(it -> it.asked.index() > fault.heals).toList();
    return later.stream().anyMatch(it -> it.succeeded("write"))
        && later.stream().anyMatch(it -> it.succeeded("read") && isOn(fault, it));
  }

  private static boolean recoversFrom(Fault earlier, Fault fault, List<Operation> operations) {
    return earlier.heals < fault.begins
        && operations.stream()
            .filter(it -> it.asked.index() > earlier.heals && isOn(earlier, it))
            .noneMatch(it -> it.doneAt() < fault.begins);
  }

  private static boolean hitsReturnedLeader(Fault fault, List<Entry> history) {
    List<String> leaders = leaders(history.subList(0, fault.begins));
    return leaders.getLast().equals(fault.node)
        && leaders.stream()
            .dropWhile(it -> !it.equals(fault.node))
            .anyMatch(it -> !it.equals(fault.node));
  }

  private static boolean hitsFreshLeader(
      Fault fault, List<Fault> faults, List<Entry> history, List<Operation> operations) {
    List<Fault> ofLeaders =
        faults.stream()
            .filter(it -> leaders(history.subList(0, it.begins)).getLast().equals(it.node))
            .toList();
    if (ofLeaders.indexOf(fault) < 1) {
      return false;
    }
    Fault earlier = ofLeaders.get(ofLeaders.indexOf(fault) - 1);
    return !earlier.node.equals(fault.node)
        && operations.stream()
            .filter(it -> it.succeeded("write") && it.asked.index() > earlier.begins)
            .noneMatch(it -> it.doneAt() < fault.begins);
  }

  private static boolean isOn(Fault fault, Operation operation) {
    return fault.node.equals(operation.asked.node());
  }

  private static String id(Fault fault, List<Entry> history, List<Operation> operations) {
    List<Operation> writes =
        operations.stream()
            .filter(it -> it.succeeded("write") && !isOn(fault, it))
            .filter(it -> it.asked.index() > fault.begins && it.doneAt() < fault.heals)
            .toList();
    long latest = history.get(fault.heals).time() - ANSWER_NANOS;
    boolean revealed =
        operations.stream()
            .filter(it -> it.asked.f().equals("read") && isOn(fault, it))
            .filter(it -> it.asked.time() <= latest)
            .anyMatch(read -> writes.stream().anyMatch(write -> isOutdatedBy(read, write)));
    boolean outlasted = fault.kind.equals("partition") ? revealed : !writes.isEmpty();
    boolean elected =
        leaders(history.subList(fault.begins, fault.heals)).stream()
            .anyMatch(it -> !it.equals(fault.node));
    String length = outlasted ? "long" : writes.isEmpty() && !elected ? "short" : "any";
    boolean led = leaders(history.subList(0, fault.begins)).getLast().equals(fault.node);
    return "registers/client/%s/own/%s/%s"
        .formatted(led ? "leader" : "follower", fault.kind, length);
  }

  private static boolean isOutdatedBy(Operation read, Operation write) {
    return write.doneAt() < read.asked.index()
        && Objects.equals(write.asked.key(), read.asked.key());
  }

  private static List<String> leaders(List<Entry> lines) {
    return lines.stream()
        .filter(it -> it.f().equals(Events.LEADER))
        .map(it -> String.valueOf(Events.fields(it).get("node")))
        .toList();
  }
}
