package dev.assay.core.run;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.core.fault.PlannedFault;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes {@code run.json}. Fields may be added, never renamed; unknown ones are ignored.
 */
public final class RunSpecJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .build();

  private RunSpecJson() {}

  /** An optional field, which is omitted when empty. */
  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonInclude(Include.NON_DEFAULT)
  @JsonSetter(nulls = Nulls.AS_EMPTY)
  private @interface Omissible {}

  private record Unavailable(String fault, String why) {
    static List<Unavailable> all(Map<String, String> reasons) {
      return reasons.entrySet().stream()
          .map(it -> new Unavailable(it.getKey(), it.getValue()))
          .toList();
    }
  }

  /** The fields of the file, in order. */
  private record RunFile(
      String system,
      String cluster,
      int nodes,
      String workload,
      List<String> faults,
      List<String> faultWords,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<Unavailable> faultsUnavailable,
      @Omissible List<Long> faultDurationMillis,
      @Omissible List<Long> faultIntervalMillis,
      @Omissible boolean keepsNoData,
      @Omissible List<String> stretchFaults,
      @Omissible boolean steadyPartitions,
      @Omissible boolean optionalFaults,
      int concurrency,
      double rate,
      long timeLimitMillis,
      long seed,
      String bug,
      Map<String, String> settings,
      @Omissible List<String> endpoints,
      @Omissible String client,
      @Omissible String plugin,
      @Omissible String server,
      @Omissible String consistency,
      @Omissible Map<String, String> faultCommands,
      @Omissible List<String> nodeNames,
      @Omissible long faultTimeoutMillis,
      @Omissible Map<String, String> connect,
      @Omissible String file,
      @Omissible String compose,
      @Omissible List<String> hosts,
      @Omissible String startDate,
      @Omissible Map<String, String> variety,
      String started,
      Map<String, String> versions,
      @Omissible Map<String, String> virtual,
      List<PlannedFault> plan) {

    static RunFile of(RunDescription run) {
      return of(run, run.spec());
    }

    private static RunFile of(RunDescription run, RunSpec spec) {
      return new RunFile(
          spec.system(),
          spec.cluster(),
          spec.nodes(),
          spec.workload(),
          spec.faults(),
          run.faultWords(),
          Unavailable.all(run.unavailable()),
          ends(spec.faultPolicy().duration()),
          ends(spec.faultPolicy().interval()),
          !spec.faultPolicy().keepsData(),
          spec.faultPolicy().swarm(),
          spec.faultPolicy().steady(),
          spec.faultPolicy().optional(),
          spec.concurrency(),
          spec.rate(),
          spec.timeLimitMillis(),
          spec.seed(),
          spec.bug(),
          spec.settings(),
          spec.own().endpoints(),
          spec.own().client(),
          spec.own().plugin(),
          spec.own().server(),
          spec.own().consistency(),
          spec.own().faultCommands(),
          spec.own().nodeNames(),
          spec.own().faultTimeoutMillis(),
          spec.own().connect(),
          spec.own().file(),
          spec.own().compose(),
          spec.own().hosts(),
          spec.startDate(),
          spec.variety().entries(),
          run.started(),
          run.versions(),
          run.hosted(),
          run.plan());
    }

    RunDescription description() {
      RunSpec spec =
          new RunSpec(
              system,
              cluster,
              nodes,
              workload,
              faults,
              concurrency,
              rate,
              timeLimitMillis,
              seed,
              bug,
              settings,
              own(),
              new FaultPolicy(
                  range(faultDurationMillis),
                  range(faultIntervalMillis),
                  !keepsNoData,
                  stretchFaults,
                  steadyPartitions,
                  optionalFaults),
              "",
              Variety.USUAL);
      Map<String, String> unavailable = new TreeMap<>();
      faultsUnavailable.forEach(each -> unavailable.put(each.fault(), each.why()));
      plan.forEach(fault -> requirePlain(List.copyOf(fault.parameters().values())));
      return new RunDescription(
          dated(spec).withVariety(Variety.USUAL.with(variety)),
          faultWords,
          started,
          versions,
          plan,
          unavailable,
          virtual);
    }

    private RunSpec.Own own() {
      return new RunSpec.Own(
          endpoints,
          client,
          plugin,
          server,
          consistency,
          faultCommands,
          nodeNames,
          faultTimeoutMillis,
          connect,
          file,
          compose,
          hosts);
    }

    private RunSpec dated(RunSpec spec) {
      return cluster.equals(StartDate.CLUSTER)
          ? spec.withStartDate(StartDate.of(spec.withStartDate(startDate)).toString())
          : spec;
    }
  }

  private static List<Long> ends(TimeRange range) {
    return range.given() ? List.of(range.leastMillis(), range.mostMillis()) : List.of();
  }

  private static TimeRange range(List<Long> ends) {
    return ends.isEmpty() ? TimeRange.NONE : new TimeRange(ends.getFirst(), ends.getLast());
  }

  public static String toText(RunDescription run) {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(RunFile.of(run)) + "\n";
  }

  /** Writes the file, or throws {@code OutputException}. */
  public static void write(Path file, RunDescription run) {
    OutputException.unlessWritten(file, () -> Files.writeString(file, toText(run)));
  }

  /** Reads a file; throws {@code IllegalArgumentException} with the reason if it is malformed. */
  public static RunDescription read(Path file) throws IOException {
    return parse(Files.readString(file));
  }

  /** Parses the text of a file; rejects malformed text as {@link #read} does. */
  public static RunDescription parse(String text) {
    try {
      JsonNode json = MAPPER.readTree(text);
      Arguments.refuse(!json.isObject(), "not a JSON object");
      refuseNul(json);
      return bound(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** No path, argument or variable can hold one. */
  private static void refuseNul(JsonNode json) {
    Arguments.refuse(json.isString() && json.asString().contains("\0"), "a value contains a NUL");
    json.forEach(RunSpecJson::refuseNul);
  }

  private static RunDescription bound(JsonNode json) {
    try {
      return MAPPER.treeToValue(json, RunFile.class).description();
    } catch (JacksonException e) {
      JsonNode value = json;
      String name = "";
      for (JacksonException.Reference step : e.getPath()) {
        name = requireNonNullElse(step.getPropertyName(), name);
        value = step.getIndex() < 0 ? value.path(name) : value.path(step.getIndex());
      }
      boolean missing = value.isMissingNode() || value.isNull();
      String wrong = missing ? "is missing" : "is not " + expected(e) + ": " + value;
      throw new IllegalArgumentException("the field " + name + " " + wrong, e);
    }
  }

  private static String expected(JacksonException e) {
    Class<?> type = e instanceof MismatchedInputException wrong ? wrong.getTargetType() : null;
    if (type == int.class || type == long.class) {
      return "an integer";
    }
    String other = type == double.class ? "a number" : "valid";
    return type == String.class ? "a string" : other;
  }

  private static void requirePlain(@Nullable Object value) {
    if (value instanceof List<?> list) {
      list.forEach(RunSpecJson::requirePlain);
    } else if (value == null || value instanceof Map) {
      throw new IllegalArgumentException(
          "a fault parameter must not be null or a JSON object, but one is " + value);
    }
  }
}
