package dev.assay.report.cause;

import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of {@code moment.json}: from which instant on a violation follows even if all faults
 * are healed there, and another seed makes the remaining choices.
 *
 * @param nanos the earliest instant from which at least half of the branches showed the violation
 * @param branches by the time at which they left the run
 * @param otherSeeds the runs of the same faults with other seeds
 * @param nearestValid when the run in {@code nearest-valid} branched off; -1 if there is none
 */
public record DecidingMoment(
    long nanos, List<Share> branches, Share otherSeeds, long nearestValid) {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

  public DecidingMoment {
    branches = List.copyOf(branches);
    Objects.requireNonNull(otherSeeds);
  }

  /** How many of some runs showed the violation. */
  public record Share(long nanos, int violating, int runs) {
    public boolean mostly() {
      return runs > 0 && 2 * violating >= runs;
    }

    /** As in {@code followed in 3 of 4 branches} or {@code did not follow in the only branch}. */
    private String followed(String one, String several) {
      return runs == 1
          ? (violating == 0 ? "did not follow" : "followed") + " in the only " + one
          : "followed in " + Wording.share(violating, runs) + " " + several;
    }
  }

  /** The branches before the moment, or from it on, together. */
  public Share total(boolean before) {
    List<Share> some = branches.stream().filter(each -> (each.nanos < nanos) == before).toList();
    return new Share(
        nanos,
        some.stream().mapToInt(Share::violating).sum(),
        some.stream().mapToInt(Share::runs).sum());
  }

  /** The result in words; {@code deciding} is the diagram's row at the moment. */
  List<String> sentences(Optional<Row> deciding) {
    Share before = total(true);
    Share after = total(false);
    List<String> all = new ArrayList<>();
    String later =
        "With all faults healed from there on, the violation "
            + after.followed("branch", "branches")
            + ".";
    if (after.runs > 0 && before.runs == 0) {
      all.add("The violation is decided by " + Wording.at(nanos) + " at the latest.");
      all.add(later + " No earlier instant was tried.");
    } else if (after.runs > 0) {
      String what = deciding.map(this::event).orElse("");
      all.add("The violation is decided at " + Wording.at(nanos) + what + ".");
      all.add(
          later + " With them healed earlier, it " + before.followed("branch", "branches") + ".");
    } else if (before.runs > 0) {
      all.add(
          "With all faults healed early, the violation "
              + before.followed("branch", "branches")
              + ", so no instant before its end decides it.");
    }
    if (otherSeeds.runs > 0) {
      all.add(
          "With the same faults, the violation "
              + otherSeeds.followed("run with another seed", "runs with other seeds")
              + ".");
    }
    return all;
  }

  private String event(Row row) {
    return (row.time() == nanos ? ": " : ", on the delivery of: ")
        + Wording.cut((row.who() + " " + row.text()).strip(), 160);
  }

  public static Optional<DecidingMoment> read(Path file) throws IOException {
    try {
      return Files.exists(file)
          ? Optional.ofNullable(JSON.readValue(Files.readString(file), DecidingMoment.class))
          : Optional.empty();
    } catch (JacksonException e) {
      throw new IOException(file + " is malformed", e);
    }
  }
}
