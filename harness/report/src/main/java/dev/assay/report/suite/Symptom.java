package dev.assay.report.suite;

import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.Optional;

/**
 * What a search knows about the cause of a finding.
 *
 * @param guarantee the violated guarantee
 * @param exit the title of a node's exit; else empty
 * @param faults the sorted families of the suspected faults, such as {@code kill}
 * @param minimal whether the violation needs all of these faults
 * @param site where its fault was aimed, as in {@code crash at write:log}; else empty
 * @param lasting whether the final reads prove that data is lost; empty in older files
 */
public record Symptom(
    String guarantee,
    String exit,
    List<String> faults,
    boolean minimal,
    String site,
    Optional<Boolean> lasting) {
  public Symptom {
    faults = List.copyOf(faults);
  }

  public Symptom(String guarantee, String exit, List<String> faults, boolean minimal, String site) {
    this(guarantee, exit, faults, minimal, site, Optional.empty());
  }

  /**
   * What distinguishes its finding from the {@code others} of the same name, as a phrase that
   * begins with a comma; empty if there are none. {@code trial} is the title of the trial that
   * found it.
   */
  public String distinction(List<Symptom> others, String trial) {
    if (others.isEmpty()) {
      return "";
    }
    boolean alike = others.stream().map(Symptom::circumstances).anyMatch(circumstances()::equals);
    return ", " + circumstances() + (alike ? ", in the trial “" + trial + "”" : "");
  }

  private String circumstances() {
    String under = faults.isEmpty() ? "without any fault" : "under " + Words.list(faults);
    return site.isEmpty() ? under : under + ", with a " + site;
  }
}
