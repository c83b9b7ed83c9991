package dev.assay.batch.merge;

import dev.assay.batch.CauseGroup;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.MergedParts;
import dev.assay.report.suite.Part;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import dev.assay.report.text.Wording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Merges the cases of a sharded command's parts. */
final class PartMerge {
  private final MergedParts read;

  private PartMerge(MergedParts read) {
    this.read = read;
  }

  static MergedParts of(Part.Whole whole, Map<Path, Part> parts) {
    var merge = new PartMerge(new MergedParts(whole, parts, List.of()));
    return new MergedParts(whole, parts, merge.cases());
  }

  private record Finding(Case one, Symptom symptom) {}

  private List<Case> cases() {
    List<Case> cases = new ArrayList<>();
    List<Finding> findings = new ArrayList<>();
    Map<Integer, Part> found = new TreeMap<>();
    read.parts()
        .forEach((folder, part) -> {
          found.put(part.index(), part);
          for (Case one : part.cases()) {
            Symptom symptom = part.symptoms().get(one.name());
            if (symptom == null) {
              cases.add(seenFrom(folder, one, one.name()));
            } else {
              // Each part numbers its findings from 1.
              String name = one.name() + ", in part " + part.index();
              findings.add(new Finding(seenFrom(folder, one, name), symptom));
            }
          }
          if (part.exitCode() > 0 && part.cases().stream().allMatch(one -> one.status().passes())) {
            cases.add(lacking(part.index(), "The part exited with code " + part.exitCode() + "."));
          }
        });
    for (int index : read.missing()) {
      Part part = found.get(index);
      String why =
          part == null
              ? "No result was found for this part."
              : "The part started at %s and has not finished: %s of %s are done."
                  .formatted(
                      part.began(),
                      part.done(),
                      Wording.count(part.planned(), read.whole().unit()));
      cases.add(lacking(index, why));
    }
    return Stream.concat(grouped(findings), cases.stream())
        .sorted(Comparator.comparing(Case::status))
        .toList();
  }

  private static Stream<Case> grouped(List<Finding> findings) {
    return CauseGroup.of(findings, each -> each.one().status(), Finding::symptom).stream()
        .map(group ->
            group
                .lead()
                .one()
                .leading(
                    group.others().stream()
                        .map(each -> new Case.Related(group.why(each), each.one()))
                        .toList()));
  }

  private static Case seenFrom(Path folder, Case one, String name) {
    String link = one.report().isEmpty() ? "" : "./" + folder + "/" + one.report();
    return one.listedAs(name, link);
  }

  private Case lacking(int index, String why) {
    String again = read.command() + " --shard " + index + "/" + read.whole().parts();
    return new Case(
        "part " + index + " of " + read.whole().parts(), Status.UNKNOWN, why, again, "");
  }
}
