package dev.assay.search.trial;

import dev.assay.core.plan.Cue;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Variety;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What a trial does to make its cluster large or old.
 *
 * @param valueBytes the size to which its values are padded; 0 for none
 * @param ballast the writes that a node misses; 0 for only the usual ones
 * @param quietSeconds how long the clients then send nothing
 */
public record Load(int valueBytes, int ballast, int quietSeconds) {
  public static final Load NONE = new Load(0, 0, 0);

  /** One trial in this many has values of one of the {@link #SIZES}, which cost little. */
  private static final int SOMETIMES = 4;

  private static final List<Integer> SIZES = List.of(256, 2_048, 16_384);

  /** The largest numbers in a trial. Without a ballast, the size of its values is incidental. */
  public static Load of(Trial trial) {
    int ballast = most(trial, Cue.Kind.BALLAST);
    return ballast == 0
        ? NONE
        : new Load(variety(trial).valueBytes(), ballast, most(trial, Cue.Kind.QUIET));
  }

  private static int most(Trial trial, Cue.Kind kind) {
    return trial
        .plan()
        .cues()
        .filter(it -> it.kind() == kind)
        .mapToInt(Cue::number)
        .max()
        .orElse(0);
  }

  private static Variety variety(Trial trial) {
    return Objects.requireNonNullElse(trial.shape().variety(), Variety.USUAL);
  }

  /** The trial, now and then with larger values, if its workload and the clients allow that. */
  public static Trial sometimesPadded(Trial trial, Target target, Seed seed) {
    int drawn = seed.fork("sizes").random().nextInt(SOMETIMES * SIZES.size());
    return drawn < SIZES.size()
        ? padded(trial, Math.min(SIZES.get(drawn), target.largestValue(trial.workload())))
        : trial;
  }

  /** The trial with values of up to this size. */
  public static Trial padded(Trial trial, int bytes) {
    if (bytes == variety(trial).valueBytes()) {
      return trial;
    }
    TrialSetup shape = trial.shape();
    Variety padded = variety(trial).withValueBytes(bytes);
    return trial.with(
        new TrialSetup(shape.nodes(), shape.clients(), shape.rate(), padded, shape.seed()));
  }

  /** For reports: {@code 200 writes of up to 4,096 bytes and 150 s of idle time}. */
  public String text() {
    List<String> words = new ArrayList<>(List.of(Wording.count(ballast, "write")));
    if (valueBytes > 0) {
      words.add("of up to " + Wording.count(valueBytes, "byte"));
    }
    if (quietSeconds > 0) {
      words.add("and " + quietSeconds + " s of idle time");
    }
    return String.join(" ", words);
  }
}
