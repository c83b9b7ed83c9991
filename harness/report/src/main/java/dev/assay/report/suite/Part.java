package dev.assay.report.suite;

import java.util.List;

/**
 * What one part of a sharded command has done so far, as {@code part.json} holds it.
 *
 * @param format the version of the file
 * @param index from 1
 * @param planned how many seeds, hunts or runs are its share
 * @param exitCode {@link #UNFINISHED} until it has ended
 * @param began an ISO 8601 instant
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
    List<Case> cases) {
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
   * What all parts have in common.
   *
   * @param command without {@code --shard}, and without the name of the program
   * @param plan a checksum of Assay's version and of all work, which may depend on the machine
   * @param size how many there are of the unit
   * @param unit {@code seed}, {@code hunt} or {@code run}
   */
  public record Whole(String command, String plan, int parts, long size, String unit) {}

  /**
   * A line of the merged page, and a test case of its {@code junit.xml}.
   *
   * @param again the command that repeats it, or empty
   * @param report the path of its page from the part's folder, or empty
   */
  public record Case(
      String name, SuiteTable.Status status, String reason, String again, String report) {}

  public boolean finished() {
    return exitCode >= 0;
  }
}
