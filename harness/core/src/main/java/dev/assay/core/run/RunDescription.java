package dev.assay.core.run;

import dev.assay.core.fault.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The contents of {@code run.json}.
 *
 * @param faultWords the faults as the user named them, with groups not expanded
 * @param started the start as an ISO 8601 instant; with real servers, time 0 of the history
 * @param versions the version of each component: {@code assay}, {@code java}, ...
 * @param unavailable the fault kinds of the named groups that could not be used, with reasons
 * @param hosted on virtual time, the run's hash and the programs' environment; otherwise empty
 */
public record RunDescription(
    RunSpec spec,
    List<String> faultWords,
    String started,
    Map<String, String> versions,
    List<PlannedFault> plan,
    Map<String, String> unavailable,
    Map<String, String> hosted) {
  /** The entry of {@code hosted} for a run that drew its faults from the seed. */
  public static final String PLAN = "plan";

  public static final String DRAWN = "drawn";

  /** The prefix of the entries of {@code hosted} that are environment variables. */
  public static final String VARIABLE = "env.";

  /**
   * The variables with which programs find their code. Virtual time inherits only these; without
   * one, it could silently test another copy of a library than real time does.
   */
  public static final List<String> INHERITED =
      List.of(
          "PATH",
          "JAVA_HOME",
          "LD_LIBRARY_PATH",
          "CLASSPATH",
          "PYTHONHOME",
          "PYTHONPATH",
          "NODE_PATH",
          "RUBYLIB",
          "GEM_HOME",
          "GEM_PATH",
          "PERL5LIB",
          "ERL_LIBS",
          "DOTNET_ROOT");

  /** The entries of {@code hosted} with the hash of the system calls, and their number. */
  public static final String HASH = "hash";

  public static final String SYSTEM_CALLS = "systemCalls";

  /** The entry of {@code hosted} with the version of the emulation; without it, that is 1. */
  public static final String EMULATION = "emulation";

  /** The entry of {@code hosted} for a run that waited for its nodes to catch up: the position. */
  public static final String CATCHES_UP = "catchesUp";

  /** Present in virtual runs from release 1.1 on, which reads it for a replay. */
  public static final String BACKS_OFF = "backsOff";

  public RunDescription {
    hosted = new TreeMap<>(hosted);
    faultWords = List.copyOf(faultWords);
    versions = new TreeMap<>(versions);
    plan = List.copyOf(plan);
    unavailable = new TreeMap<>(unavailable);
  }

  public RunDescription(
      RunSpec spec,
      List<String> faultWords,
      String started,
      Map<String, String> versions,
      List<PlannedFault> plan,
      Map<String, String> unavailable) {
    this(spec, faultWords, started, versions, plan, unavailable, Map.of());
  }

  public RunDescription withHosted(Map<String, String> other) {
    return new RunDescription(spec, faultWords, started, versions, plan, unavailable, other);
  }

  public RunDescription withPlan(List<PlannedFault> other) {
    return new RunDescription(spec, faultWords, started, versions, other, unavailable, hosted);
  }
}
