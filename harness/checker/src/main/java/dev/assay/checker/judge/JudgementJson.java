package dev.assay.checker.judge;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.judge.OperationTally.Outcomes;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.MetGap;
import dev.assay.checker.situation.OutageRow;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark.KnownIssue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts a judgement to the content of {@code verdict.json}: maps, lists, strings and numbers, as
 * in a history's values. Fields may be added but never renamed.
 */
public final class JudgementJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .changeDefaultPropertyInclusion(all -> all.withValueInclusion(Include.NON_NULL))
          .build();

  private JudgementJson() {}

  /** The file's fields, in its order. A null field is left out. */
  private record VerdictFile(
      String verdict,
      String reason,
      List<Checked> guarantees,
      Outcomes operations,
      List<OperationKind> operationsByKind,
      Faults faults,
      int leaders,
      List<Leader> leadersSeen,
      @JsonInclude(Include.NON_EMPTY) List<MetGap> gaps) {}

  private record Checked(
      String name,
      String verdict,
      @JsonInclude(Include.NON_EMPTY) String anomaly,
      String reason,
      @JsonInclude(Include.NON_EMPTY) List<String> story,
      @Nullable KnownIssue knownIssue,
      @JsonInclude(Include.NON_EMPTY) List<Verbatim> evidence,
      @JsonInclude(Include.NON_EMPTY) List<Known> known,
      @Nullable Verbatim details,
      @JsonIgnoreProperties("empty") @Nullable FailureGraph graph) {
    static Checked of(Guarantee each) {
      return new Checked(
          each.name(),
          each.verdict().word(),
          each.anomaly(),
          each.reason(),
          each.story(),
          each.knownIssue().orElse(null),
          each.evidence().stream().map(line -> new Verbatim(EntryJson.toMap(line))).toList(),
          each.known().stream().map(at -> new Known(at.broken(), at.line(), at.text())).toList(),
          each.details().isEmpty() ? null : new Verbatim(each.details()),
          each.graph().isEmpty() ? null : each.graph());
    }
  }

  private record Known(boolean broken, long index, String text) {}

  private record OperationKind(
      String f,
      @JsonUnwrapped Outcomes total,
      Outcomes outsideFaults,
      Outcomes duringFaults,
      Outcomes duringProvenFaults) {
    static OperationKind of(OperationTally tally) {
      return new OperationKind(
          tally.f(),
          tally.total(),
          tally.outsideFaults(),
          tally.duringFaults(),
          tally.duringProvenFaults());
    }
  }

  private record Faults(
      int asked,
      int proven,
      List<String> kinds,
      List<String> kindsAskedFor,
      List<FaultTally> byKind,
      List<Map<String, Object>> unavailable) {}

  private record Leader(long time, String node, String epoch) {}

  /** A value of a history, whose types only {@link EntryJson} can write. Jackson passes it on. */
  @JsonSerialize(using = Verbatim.Writer.class)
  private record Verbatim(Object value) {
    static final class Writer extends ValueSerializer<Verbatim> {
      @Override
      public void serialize(Verbatim verbatim, JsonGenerator out, SerializationContext context) {
        out.writeEmbeddedObject(verbatim.value());
      }
    }
  }

  /**
   * The content of {@code verdict.json}, in reading order. {@code unavailable} maps the fault kinds
   * that a group selected but that were not possible to the reasons; a history does not record
   * them.
   */
  public static Map<String, Object> toMap(Judgement judgement, Map<String, String> unavailable) {
    Faults faults =
        new Faults(
            judgement.faultsBegun(),
            judgement.faultsProven(),
            judgement.kindsProven(),
            judgement.faultsAskedFor(),
            judgement.faults(),
            unavailable(unavailable));
    VerdictFile file =
        new VerdictFile(
            judgement.verdict().word(),
            judgement.reason(),
            judgement.guarantees().stream().map(Checked::of).toList(),
            judgement.operationsInAll(),
            judgement.operations().stream().map(OperationKind::of).toList(),
            faults,
            judgement.leaders().size(),
            judgement.leaders().stream()
                .map(each -> new Leader(each.timeNanos(), each.node(), each.epoch()))
                .toList(),
            judgement.gaps());
    return MAPPER.convertValue(file, new TypeReference<>() {});
  }

  /** The content of {@code verdict.json} as one line of JSON. */
  public static String toLine(Judgement judgement, Map<String, String> unavailable) {
    return EntryJson.valueText(toMap(judgement, unavailable));
  }

  /** The same for a run, with its outages. */
  public static String toLine(
      Judgement judgement, Map<String, String> unavailable, List<OutageRow> outages) {
    Map<String, Object> file = toMap(judgement, unavailable);
    file.put("outages", outages(outages));
    return EntryJson.valueText(file);
  }

  public static List<Map<String, Object>> outages(List<OutageRow> outages) {
    return MAPPER.convertValue(outages, new TypeReference<>() {});
  }

  /** Kinds of fault and why they were not possible, sorted by kind. */
  public static List<Map<String, Object>> unavailable(Map<String, String> unavailable) {
    List<Map<String, Object>> all = new ArrayList<>();
    new TreeMap<>(unavailable)
        .forEach((fault, why) -> all.add(new TreeMap<>(Map.of("fault", fault, "why", why))));
    return all;
  }
}
