package dev.assay.cluster.packet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.proxy.LinkDelay;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every two kinds of fault meet on links between containers. */
final class LinkRulesTest {
  private static final int ROUNDS = 100;
  private static final Link LINK = new Link("n1", "n2");
  private static final Link OTHER = new Link("n3", "n2");
  private static final Map<String, String> ADDRESSES =
      new TreeMap<>(Map.of("n1", "10.0.0.1", "n2", "10.0.0.2", "n3", "10.0.0.3"));

  private static List<Link> links(Random dice) {
    List<Link> all = new ArrayList<>();
    for (String from : ADDRESSES.keySet()) {
      for (String to : ADDRESSES.keySet()) {
        if (!from.equals(to)) {
          all.add(new Link(from, to));
        }
      }
    }
    Collections.shuffle(all, dice);
    return all.subList(0, 1 + dice.nextInt(all.size()));
  }

  private static FaultAction fault(int id, ActionKind kind, String key, long value, Link... links) {
    return new FaultAction(id, kind, List.of(), List.of(links), Map.of(key, value));
  }

  /** What each node does with what comes. */
  private static List<String> told(LinkRules rules) {
    List<String> told = new ArrayList<>();
    for (String node : ADDRESSES.keySet()) {
      told.add(node + " " + rules.of(node));
      for (String from : ADDRESSES.keySet()) {
        told.add(rules.shape(new Link(from, node)).toString());
      }
    }
    return told;
  }

  private static LinkRules with(FaultAction... actions) {
    LinkRules rules = new LinkRules(ADDRESSES);
    for (FaultAction action : actions) {
      rules.begin(action);
    }
    return rules;
  }

  @Test
  void theReceiverDropsAndDelaysPacketsFromTheSender() {
    LinkRules rules = new LinkRules(ADDRESSES);
    rules.begin(fault(0, ActionKind.LOSS, "lossPercent", 5, LINK));
    rules.begin(fault(1, ActionKind.DELAY, "delayMillis", 7, LINK, OTHER));
    assertThat(rules.of("n1")).isEmpty();
    assertThat(PacketRules.of(rules.of("n2")))
        .containsExactly(
            "-s 10.0.0.1 -m statistic --mode random --probability 0.05 -j DROP",
            "-s 10.0.0.1 -j NFQUEUE --queue-num 1 --queue-bypass",
            "-s 10.0.0.3 -j NFQUEUE --queue-num 3 --queue-bypass");
    assertThat(rules.shapes("n2")).containsOnlyKeys(1, 3);
    assertThat(rules.of("n3")).isEmpty();
  }

  @Test
  void healingOneFaultKeepsAnotherOnTheSameLink() {
    LinkRules rules = new LinkRules(ADDRESSES);
    rules.begin(fault(0, ActionKind.DELAY, "delayMillis", 7, LINK));
    rules.begin(fault(1, ActionKind.BANDWIDTH, "bytesPerSecond", 4_000, LINK));
    rules.begin(fault(2, ActionKind.DELAY, "delayMillis", 9, LINK));
    rules.heal(0);
    assertThat(rules.shape(LINK))
        .isEqualTo(
            new NetworkStack.Shape(Map.of(2, new LinkDelay(9_000_000, 0)), Map.of(1, 4_000L)));
    assertThat(rules.of("n2")).hasSize(1);
    rules.heal(1);
    rules.heal(2);
    assertThat(rules.of("n2")).isEmpty();
    assertThat(rules.active().all()).isEmpty();
  }

  @Test
  void aFaultThatEndsLeavesTheOtherOneAsIfItHadBeenAlone() {
    long seed = Long.getLong("assay.seed", System.nanoTime());
    System.out.println("meetings of links of seed " + seed);
    Random dice = new Random(seed);
    for (ActionKind one : new TreeSet<>(LinkFaults.KINDS)) {
      for (ActionKind other : new TreeSet<>(LinkFaults.KINDS)) {
        for (int round = 0; round < ROUNDS; round++) {
          FaultAction a = new FaultAction(1, one, List.of(), links(dice), Map.of());
          FaultAction b = new FaultAction(2, other, List.of(), links(dice), Map.of());
          FaultAction first = dice.nextBoolean() ? a : b;
          FaultAction last = first.equals(a) ? b : a;
          LinkRules rules = with(a, b);
          rules.heal(first.id());
          assertThat(told(rules))
              .as("%s is over, %s is not", first, last)
              .isEqualTo(told(with(last)));
          rules.heal(last.id());
          assertThat(told(rules)).as("%s and %s are over", a, b).isEqualTo(told(with()));
        }
      }
    }
  }
}
