package dev.assay.core.run;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec.RunLoad;
import dev.assay.core.run.RunSpec.RunTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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

  private record Unavailable(String fault, String why) {
    static List<Unavailable> all(Map<String, String> reasons) {
      return reasons.entrySet().stream()
          .map(it -> new Unavailable(it.getKey(), it.getValue()))
          .toList();
    }
  }

  /** The fields about faults, whose names and forms differ from those in a {@link FaultPolicy}. */
  private record FaultFields(
      List<String> faults,
      List<String> faultWords,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<Unavailable> faultsUnavailable,
      @Omissible List<Long> faultDurationMillis,
      @Omissible List<Long> faultIntervalMillis,
      @Omissible boolean keepsNoData,
      @Omissible List<String> stretchFaults,
      @Omissible boolean steadyPartitions,
      @Omissible boolean optionalFaults) {
    static FaultFields of(RunDescription run) {
      FaultPolicy policy = run.spec().faultPolicy();
      return new FaultFields(
          run.spec().faults(),
          run.faultWords(),
          Unavailable.all(run.unavailable()),
          ends(policy.duration()),
          ends(policy.interval()),
          !policy.keepsData(),
          policy.swarm(),
          policy.steady(),
          policy.optional());
    }

    FaultPolicy policy() {
      return new FaultPolicy(
          range(faultDurationMillis),
          range(faultIntervalMillis),
          !keepsNoData,
          stretchFaults,
          steadyPartitions,
          optionalFaults);
    }
  }

  /** The fields that belong to no section. */
  private record OtherFields(
      long seed,
      @Omissible Map<String, String> variety,
      String started,
      Map<String, String> versions,
      @Omissible Map<String, String> virtual,
      List<PlannedFault> plan) {}

  private static List<Long> ends(TimeRange range) {
    return range.given() ? List.of(range.leastMillis(), range.mostMillis()) : List.of();
  }

  private static TimeRange range(List<Long> ends) {
    return ends.isEmpty() ? TimeRange.NONE : new TimeRange(ends.getFirst(), ends.getLast());
  }

  public static String toText(RunDescription run) {
    RunSpec spec = run.spec();
    var other =
        new OtherFields(
            spec.seed(),
            spec.variety().entries(),
            run.started(),
            run.versions(),
            run.hosted(),
            run.plan());
    ObjectNode json = MAPPER.createObjectNode();
    Stream.of(spec.target(), spec.own(), spec.load(), FaultFields.of(run), other)
        .forEach(section -> json.setAll(MAPPER.<ObjectNode>valueToTree(section)));
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(json) + "\n";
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
      return description(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** No path, argument or variable can hold one. */
  private static void refuseNul(JsonNode json) {
    Arguments.refuse(json.isString() && json.asString().contains("\0"), "a value contains a NUL");
    json.forEach(RunSpecJson::refuseNul);
  }

  private static RunDescription description(JsonNode json) {
    RunTarget target = section(json, RunTarget.class);
    RunSpec.Own own = section(json, RunSpec.Own.class);
    RunLoad load = section(json, RunLoad.class);
    FaultFields faults = section(json, FaultFields.class);
    OtherFields other = section(json, OtherFields.class);
    Variety variety = Variety.USUAL.with(other.variety);
    var spec = new RunSpec(target, own, load, faults.faults, faults.policy(), other.seed, variety);
    String date = spec.cluster().equals(StartDate.CLUSTER) ? StartDate.of(spec).toString() : "";
    Map<String, String> unavailable = new TreeMap<>();
    faults.faultsUnavailable.forEach(each -> unavailable.put(each.fault(), each.why()));
    other.plan.forEach(fault -> requirePlain(List.copyOf(fault.parameters().values())));
    return new RunDescription(
        spec.withStartDate(date),
        faults.faultWords,
        other.started,
        other.versions,
        other.plan,
        unavailable,
        other.virtual);
  }

  /** Reads the fields of one section, which stand beside those of all others. */
  private static <T> T section(JsonNode json, Class<T> type) {
    try {
      return MAPPER.treeToValue(json, type);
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
