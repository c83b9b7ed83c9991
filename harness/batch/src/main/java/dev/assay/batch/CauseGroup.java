package dev.assay.batch;

import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Findings that probably share a cause, within one search or across its shards.
 *
 * @param members the first, which represents the group, has the gravest status
 */
public record CauseGroup<T>(List<T> members, Function<T, Symptom> symptom) {
  /**
   * A finding joins the first group with all of whose members it has a common cause. One member is
   * not enough, because a finding that still has many faults resembles unrelated ones.
   */
  public static <T> List<CauseGroup<T>> of(
      List<T> findings, Function<T, Status> status, Function<T, Symptom> symptom) {
    List<List<T>> groups = new ArrayList<>();
    for (T finding : findings.stream().sorted(Comparator.comparing(status)).toList()) {
      Symptom own = symptom.apply(finding);
      groups.stream()
          .filter(group ->
              group.stream().map(symptom).allMatch(each -> CommonCause.of(own, each).isPresent()))
          .findFirst()
          .ifPresentOrElse(
              group -> group.add(finding), () -> groups.add(new ArrayList<>(List.of(finding))));
    }
    return groups.stream().map(group -> new CauseGroup<>(List.copyOf(group), symptom)).toList();
  }

  public T lead() {
    return members.getFirst();
  }

  public List<T> others() {
    return members.subList(1, members.size());
  }

  /** Why a member is listed under the lead, as a clause. */
  public String why(T member) {
    return CommonCause.of(symptom.apply(lead()), symptom.apply(member)).orElseThrow();
  }
}
