package dev.assay.search;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.ErrorText;
import dev.assay.engine.RunListener;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Whether a search without {@code --cluster} moves to virtual time.
 *
 * @param why one sentence for the user
 */
public record HostingChoice(Hostings hostings, String why) {
  /** The control runs would take too much of a shorter search. */
  private static final Duration LEAST_BUDGET = Duration.ofMinutes(1);

  /** Defines the target on virtual time. Throws if that cannot host it. */
  public interface Move {
    Target toVirtualTime() throws IOException;
  }

  /** Makes two {@link ControlRuns} below {@code out}, unless there is another obstacle. */
  public static HostingChoice of(
      Target real, Move move, Duration budget, Path out, RunListener listener)
      throws IOException, InterruptedException {
    if (budget.compareTo(LEAST_BUDGET) < 0) {
      return stay(real, "a search of less than a minute has no time to try virtual time");
    }
    Target virtual;
    try {
      String lack = Backends.VIRTUAL.unavailable();
      EnvironmentException.refuse(!lack.isEmpty(), lack);
      virtual = move.toVirtualTime();
    } catch (UsageException | EnvironmentException refused) {
      return stay(real, ErrorText.message(refused));
    }
    ControlRuns.Result controls = new ControlRuns(virtual, budget).run(out, listener);
    if (!controls.passed()) {
      return stay(real, controls.text());
    }
    Hostings both = Hostings.sharing(virtual, real, controls.slowStart());
    String choice =
        both.movesShortTrials()
            ? "The protocol search uses virtual time, and the short trials real time, because the"
                + " nodes start slowly there; "
            : "Trials use virtual time, and some real time: ";
    return new HostingChoice(both, choice + controls.text() + ".");
  }

  /** The choice of a search that is resumed. */
  public static HostingChoice resumed(Target real, Move move, Path folder) throws IOException {
    Journal.Head head = Journal.Head.in(folder);
    return head.choseVirtualTime()
        ? new HostingChoice(
            Hostings.sharing(move.toVirtualTime(), real, Boolean.TRUE.equals(head.slowStart())),
            "Trials use virtual time, and some real time, as before.")
        : stay(real, "the search used it before");
  }

  /** The choice of real time alone; the {@code reason} is a clause. */
  public static HostingChoice stay(Target real, String reason) {
    return new HostingChoice(
        Hostings.only(real), "All trials use real time: " + reason.replaceFirst("\\.$", "") + ".");
  }
}
