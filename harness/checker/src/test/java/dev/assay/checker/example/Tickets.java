package dev.assay.checker.example;

import dev.assay.checker.library.Call;
import dev.assay.checker.library.Linearizability;
import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A machine that hands out the tickets 1, 2, 3, and so on. */
final class Tickets {
  private static final long MS = 1_000_000;

  /** The state is the last ticket. Null says: that answer is impossible. */
  static @Nullable Integer step(Integer last, String request, @Nullable Integer answer) {
    int after = request.equals("draw") ? last + 1 : last;
    return answer == null || answer == after ? after : null;
  }

  void main() {
    List<Call<String, Integer>> history =
        List.of(
            new Call<>("draw", 1, 0, 10 * MS),
            Call.unanswered("draw", 5 * MS),
            new Call<>("look", 2, 20 * MS, 30 * MS),
            new Call<>("draw", 2, 40 * MS, 50 * MS));
    Guarantee judged = Linearizability.check(0, Tickets::step, history);
    IO.println(judged.verdict() + ": " + judged.reason());
    judged.story().forEach(IO::println);
  }
}
