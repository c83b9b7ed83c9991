package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DisturbanceTest {
  private static final int SEEDS = 2_000;
  private static final Walks.Server SERVER = new Walks.Server(3, false, true);
  private static final List<String> KINDS =
      List.of("kill", "partition-one", "partition-oneway", "membership", "action-a", "action-b");

  private static Stretch alone(List<String> kinds, boolean exact, long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    StretchBuilder steps = new StretchBuilder(1, kinds, random);
    List<Integer> earlier = steps.takeOut(StretchBuilder.Way.CUT, List.of(Role.F2));
    steps.await(exact ? List.of(Cue.watch(3), Cue.CHANGED, Cue.EVENT) : List.of());
    new Disturbance(steps, new Walks(kinds, SERVER, exact), random).at(Role.MEMBER, earlier);
    // Any fault that it had left active would be healed after this one.
    steps.heal(steps.takeOut(StretchBuilder.Way.CUT, List.of(new Role("n1"))));
    return steps.build();
  }

  /** Each step as "+kind[roles]" or "-kind[roles]", after "@" if it waits for an event. */
  private static String text(Stretch stretch) {
    Map<Integer, String> names = new HashMap<>();
    StringJoiner text = new StringJoiner(" ");
    for (Step step : stretch.steps()) {
      if (step instanceof Step.Begin begin) {
        List<Role> roles = ((FaultTarget.Current) begin.fault().target()).roles();
        names.put(step.id(), begin.fault().kind() + roles.stream().map(Role::name).toList());
      }
      String moment = step.conditions().contains(Cue.EVENT) ? "@" : "";
      text.add(moment + (step instanceof Step.Begin ? "+" : "-") + names.get(step.id()));
    }
    return text.toString().replace(", ", ",");
  }

  private static List<String> texts(LongFunction<Stretch> draw) {
    return LongStream.range(0, SEEDS).mapToObj(draw).map(DisturbanceTest::text).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause", "power-loss", "partition-one partition-oneway reset"})
  void itUsesOnlyTheAllowedKindsAndHealsItsOwnFaultsAndTheEarlierOnes(String allowed) {
    List<String> kinds = List.of(allowed.split(" "));
    for (long seed = 0; seed < SEEDS; seed++) {
      Stretch stretch = alone(kinds, true, seed);
      assertThat(new Plan(stretch.steps()).faults())
          .as("seed %d", seed)
          .hasSizeGreaterThan(2)
          .allMatch(fault -> kinds.contains(fault.kind()));
      assertThat(text(stretch)).as("seed %d", seed).endsWith("[n1]");
    }
  }

  @Test
  void onRealTimeItNeedsNeitherEventsNorTheirRoles() {
    for (long seed = 0; seed < SEEDS; seed++) {
      Stretch stretch = alone(KINDS, false, seed);
      assertThat(new Plan(stretch.steps()).needsEvents()).as("seed %d", seed).isFalse();
      assertThat(text(stretch)).as("seed %d", seed).doesNotContain("actor", "peer");
    }
  }

  @Test
  void faultsComeInPairs() {
    String roundTrip = "+partition-one[leader] -partition-one[leader] ";
    assertThat(texts(seed -> alone(KINDS, true, seed)))
        .anyMatch(it -> it.contains(roundTrip + roundTrip + "-partition-one[member]"))
        .anyMatch(it -> it.contains("+kill[actor] -kill[actor] +kill[actor]"))
        .anyMatch(it -> it.contains("+action-a[leader] +action-a[leader]"))
        .anyMatch(it -> it.matches(".*@\\+partition-oneway.*\\[leader] @-partition-oneway.*"));
  }

  @Test
  void joinsSnapshotsElectionsAndActionsAreAllDisturbedByIt() {
    Walks walks = new Walks(KINDS, SERVER, true);
    String heldOverARoundTrip =
        " @\\+(partition-oneway\\S+) \\+(partition-one\\[leader]) -\\2 \\+\\2 -\\2 -\\1.*";
    assertThat(
            texts(seed ->
                walks.of(List.of(Occasion.REMOVAL, Occasion.JOIN), new SplittableRandom(seed))))
        .anyMatch(it -> it.matches(".*-membership\\S+" + heldOverARoundTrip));
    assertThat(texts(seed -> walks.of(List.of(Occasion.SNAPSHOT), new SplittableRandom(seed))))
        .anyMatch(it -> it.matches(".*\\[n\\d]" + heldOverARoundTrip));
    assertThat(
            texts(seed ->
                walks.of(
                    List.of(Occasion.MAINTENANCE, Occasion.ELECTION), new SplittableRandom(seed))))
        .anyMatch(it -> it.matches(".*\\+action-\\S+" + heldOverARoundTrip))
        .anyMatch(it -> it.matches(".*\\+kill\\[leader] @\\+partition-oneway.*"));
  }
}
