package dev.assay.checker.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
  /** Adds modulo three, and answers with the sum. */
  private static @Nullable Integer step(Integer sum, Integer added, @Nullable Integer answer) {
    int after = (sum + added) % 3;
    return answer == null || answer == after ? after : null;
  }

  @Test
  void itAgreesWithTryingEveryOrder() {
    Set<Verdict> seen = new HashSet<>();
    for (long seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      List<Call<Integer, Integer>> calls = new ArrayList<>();
      for (int left = random.nextInt(6); left >= 0; left--) {
        long began = random.nextInt(8) - 4L;
        calls.add(
            left > 0 && random.nextInt(3) == 0
                ? Call.unanswered(random.nextInt(3), began)
                : new Call<>(
                    random.nextInt(3), random.nextInt(3), began, began + random.nextInt(4)));
      }
      Verdict verdict = Linearizability.check(0, LinearizabilityTest::step, calls).verdict();
      assertThat(verdict)
          .as("seed %d: %s", seed, calls)
          .isEqualTo(ordered(0, calls) ? Verdict.VALID : Verdict.INVALID);
      seen.add(verdict);
    }
    assertThat(seen).hasSize(2);
  }

  private static boolean ordered(int state, List<Call<Integer, Integer>> left) {
    OptionalLong due =
        left.stream().filter(call -> call.output() != null).mapToLong(Call::ended).min();
    return due.isEmpty()
        || left.stream()
            .filter(call -> call.began() <= due.getAsLong())
            .anyMatch(call -> {
              Integer after = step(state, call.input(), call.output());
              List<Call<Integer, Integer>> rest = new ArrayList<>(left);
              rest.remove(call);
              return after != null && ordered(after, rest);
            });
  }

  @Test
  void aCallThatEndsBeforeItBeginsIsRefused() {
    assertThatThrownBy(() -> new Call<>("read", 1, 5, 4)).hasMessageContaining("read ends before");
  }
}
