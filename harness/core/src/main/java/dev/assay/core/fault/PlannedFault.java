package dev.assay.core.fault;

import dev.assay.history.fault.QualifiedName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A fault and its two steps, as {@code run.json}, schedules and histories store them. Only {@code
 * PlanCodec} interprets the parameters that describe the steps.
 *
 * @param kind the command-line name: {@code partition}, {@code etcd:kill-leader}, ...
 * @param atNanos the start time, relative to the start of the main phase
 */
public record PlannedFault(
    int id, String kind, long atNanos, long durationNanos, Map<String, Object> parameters) {
  public PlannedFault {
    parameters = new TreeMap<>(parameters);
  }

  /** The group of nodes that the fault targets; empty for the main group. */
  public String group() {
    return QualifiedName.parse(kind).group();
  }

  /** The same fault with another id and start time. */
  public PlannedFault at(int number, long nanos) {
    return new PlannedFault(number, kind, nanos, durationNanos, parameters);
  }

  /** A string or list parameter as a list; empty if it is missing. */
  public List<String> texts(String name) {
    return texts(parameters.getOrDefault(name, List.of()));
  }

  static List<String> texts(Object value) {
    return value instanceof List<?> several
        ? several.stream().map(String::valueOf).toList()
        : List.of(String.valueOf(value));
  }

  /** Whether this parameter is true. */
  public boolean has(String parameter) {
    return Boolean.TRUE.equals(parameters.get(parameter));
  }

  /** A numeric parameter; {@code otherwise} if it is missing or not a number. */
  public long figure(String name, long otherwise) {
    return parameters.get(name) instanceof Number number ? number.longValue() : otherwise;
  }

  /** The same fault with one parameter added or replaced. */
  public PlannedFault with(String name, Object value) {
    Map<String, Object> changed = new TreeMap<>(parameters);
    changed.put(name, value);
    return with(changed);
  }

  public PlannedFault with(Map<String, Object> others) {
    return new PlannedFault(id, kind, atNanos, durationNanos, others);
  }
}
