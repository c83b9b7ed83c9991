package dev.assay.report.suite;

import java.util.List;
import java.util.Map;

/**
 * The progress of one part of a sharded command, as {@code part.json} holds it.
 *
 * @param format the file format's version
 * @param index from 1
 * @param planned its share of the seeds, hunts or runs
 * @param exitCode {@link #UNFINISHED} until it has ended
 * @param began an ISO 8601 instant
 * @param symptoms those of the cases that are findings of a search, by their names
 */
public record Part(
    int format,
    Whole whole,
    int index,
    long planned,
    long done,
    int exitCode,
    String began,
    long millis,
    List<Case> cases,
    Map<String, Symptom> symptoms) {
  public static final String FILE = "part.json";
  public static final int FORMAT = 1;
  public static final int UNFINISHED = -1;
  public static final int MOST = 10_000;

  public Part {
    if (index < 1 || index > whole.parts() || whole.parts() > MOST) {
      throw new IllegalArgumentException("there is no part " + index + " of " + whole.parts());
    }
    cases = List.copyOf(cases);
  }

  /**
   * The fields common to all parts.
   *
   * @param command without {@code --shard} and the program name
   * @param plan a checksum of Assay's version and of all work, which may depend on the machine
   * @param unit what {@code size} counts: {@code seed}, {@code hunt} or {@code run}
   */
  public record Whole(String command, String plan, int parts, long size, String unit) {}

  public boolean finished() {
    return exitCode >= 0;
  }
}
