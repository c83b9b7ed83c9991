package dev.assay.batch;

import dev.assay.engine.UsageException;
import dev.assay.report.suite.Part;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One part of a command's work, counted from 1. Parts share nothing but the command. */
public record Shard(int index, int parts) {
  private static final Pattern FORM = Pattern.compile("(auto|\\d{1,9})/(\\d{1,9})");
  private static final String GITLAB = "CI_NODE_INDEX";
  private static final String SLURM = "SLURM_ARRAY_TASK_";
  private static final String KUBERNETES = "JOB_COMPLETION_INDEX";

  public Shard {
    if (index < 1 || index > parts || parts > Part.MOST) {
      throw new IllegalArgumentException(
          "there is no part %d of %d: parts are numbered from 1, and there can be at most %d"
              .formatted(index, parts, Part.MOST));
    }
  }

  /**
   * Parses {@code --shard}. Slurm and Kubernetes take precedence, because their jobs may inherit
   * the variables of a CI job.
   */
  public static Shard of(String text, Map<String, String> environment) {
    boolean slurm = environment.containsKey(SLURM + "ID");
    boolean kubernetes = environment.containsKey(KUBERNETES);
    if (text.equals("auto")) {
      if (kubernetes) {
        throw new IllegalArgumentException(
            "Kubernetes does not provide the number of parts: use auto/N for N parts");
      }
      return slurm
          ? ofArray(environment)
          : new Shard(number(environment, GITLAB), number(environment, "CI_NODE_TOTAL"));
    }
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new IllegalArgumentException("'" + text + "' is not I/N (part I of N), auto or auto/N");
    }
    int parts = Integer.parseInt(form.group(2));
    if (!form.group(1).equals("auto")) {
      return new Shard(Integer.parseInt(form.group(1)), parts);
    }
    return new Shard(
        kubernetes
            ? number(environment, KUBERNETES) + 1
            : number(environment, slurm ? SLURM + "ID" : GITLAB),
        parts);
  }

  private static Shard ofArray(Map<String, String> environment) {
    int first = number(environment, SLURM + "MIN");
    int count = number(environment, SLURM + "COUNT");
    if (first > 1 || number(environment, SLURM + "MAX") - first + 1 != count) {
      throw new IllegalArgumentException(
          "this Slurm array covers only some of the parts, so their total number is unknown: use"
              + " auto/N for N parts");
    }
    return new Shard(number(environment, SLURM + "ID") - first + 1, count);
  }

  private static int number(Map<String, String> environment, String name) {
    String text = environment.getOrDefault(name, "");
    if (!text.matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          ("auto needs a parallel GitLab, Slurm or Kubernetes job, but the environment variable %s"
                  + " is not set to a number: use I/N for part I of N")
              .formatted(name));
    }
    return Integer.parseInt(text);
  }

  /** Shards that drew their own seeds would not add up to the whole work. */
  public static void requireSeed(@Nullable Shard shard, @Nullable Long seed) {
    UsageException.refuse(
        shard != null && seed == null,
        "--shard needs --seed: give all parts the same seed, such as the CI pipeline's number");
  }

  /** How many of {@code size} items belong to this part. */
  public long share(long size) {
    return size / parts + (index <= size % parts ? 1 : 0);
  }

  /** How many of {@code size} items belong to the parts before this one. */
  public long before(long size) {
    return size / parts * (index - 1) + Math.min(index - 1L, size % parts);
  }

  /** Every Nth item, since neighbours tend to be equally slow. */
  public <T> List<T> dealt(List<T> all) {
    return IntStream.range(0, all.size())
        .filter(at -> at % parts == index - 1)
        .mapToObj(all::get)
        .toList();
  }
}
