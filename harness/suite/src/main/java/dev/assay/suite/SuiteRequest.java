package dev.assay.suite;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.Backend;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.DefaultFaults;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a suite.
 *
 * @param base shared by all runs: cluster, nodes, time limit, bug, settings and the user's own
 *     additions; all seeds derive from its seed
 * @param faults kinds and groups, combined with plus signs, each run with each workload; empty for
 *     the profile's pairing
 * @param seeds the number of runs per cell
 * @param fit the requested fault timing
 */
public record SuiteRequest(
    Profile profile,
    RunSpec base,
    List<Tested> systems,
    List<String> workloads,
    List<String> faults,
    int seeds,
    FaultFit fit) {
  private static final String DATAGRAMS = FaultKind.DATAGRAMS.word();

  Backend hosting() {
    return Backends.named(base.cluster());
  }

  SuiteSizing sizing() {
    return SuiteSizing.of(hosting());
  }

  /** Whether the suite chooses each run's kinds of fault, none of which the user has named. */
  boolean isPaired() {
    return faults.isEmpty() && profile == Profile.QUICK;
  }

  /**
   * Whether the profile chooses the faults and the number of runs, so that some may be left out.
   */
  boolean isOpen() {
    return faults.isEmpty() && seeds == sizing().seeds(profile);
  }

  /**
   * The kinds that the suite may pair with a system's workloads. The built-in servers use only TCP;
   * only a run shows whether another server sends datagrams.
   */
  List<String> pairable(Tested system) {
    boolean builtIn = base(system).own().file().isEmpty() && base.own().plugin().isEmpty();
    return possible(system).stream().filter(kind -> !(builtIn && kind.equals(DATAGRAMS))).toList();
  }

  private List<String> possible(Tested system) {
    return system.fair(FaultKinds.expand(List.of("all"), base.nodes(), system.means()));
  }

  /** What all runs of a system share. */
  RunSpec base(Tested system) {
    RunSpec own = system.place();
    return own == null
        ? base.withSystem(system.name())
        : own.withTimeLimitMillis(base.timeLimitMillis())
            .withSeed(base.seed())
            .withStartDate(base.startDate());
  }

  /** Every system gets the seeds that the default one would. */
  Seed seed(String purpose) {
    return new Seed(base.seed()).fork(purpose).fork(RunRequest.DEFAULTS.system());
  }

  /**
   * A system, its possible faults, and the workloads that it cannot run, with reasons.
   *
   * @param place its description and settings; null if they are those of the suite's base
   */
  public record Tested(
      String name,
      FaultKinds.Means means,
      Map<String, String> unserved,
      @JsonIgnore SystemTraits traits,
      @JsonIgnore Map<String, String> timeouts,
      @JsonIgnore @Nullable RunSpec place) {
    /** A system without leases. */
    public Tested(String name, FaultKinds.Means means, Map<String, String> unserved) {
      this(name, means, unserved, SystemTraits.USUAL, Map.of(), null);
    }

    /** The system and the cluster of a run. */
    public static Tested of(RunSpec base) throws IOException {
      TestSetup setup = TestSetup.of(base);
      Map<String, String> unserved = setup.unserved();
      List<String> served =
          setup.workloads().names().stream().filter(it -> !unserved.containsKey(it)).toList();
      SystemTraits traits = setup.traits(base, served);
      return new Tested(
          base.system(), setup.means(base), unserved, traits, TestSetup.timeouts(base), null);
    }

    /** The same system as one of several, which runs only these workloads of the suite's. */
    public Tested beside(RunSpec own, List<String> wanted, List<String> all) {
      Map<String, String> others = new TreeMap<>(unserved);
      all.stream()
          .filter(it -> !wanted.contains(it))
          .forEach(it -> others.putIfAbsent(it, "not among its default workloads"));
      return new Tested(name, means, others, traits, timeouts, own);
    }

    @JsonProperty
    LeaseClaims lease() {
      return traits.lease();
    }

    /** The kinds among these that the claims allow. */
    List<String> fair(List<String> kinds) {
      return kinds.stream().filter(kind -> DefaultFaults.isFair(kind, lease())).toList();
    }

    boolean serves(String workload) {
      return !unserved.containsKey(workload);
    }
  }

  /** The requested kinds of fault and workloads that are impossible here, and why. */
  public List<String> notAvailable() {
    List<String> words =
        faults.isEmpty()
            ? List.of("all")
            : faults.stream().flatMap(column -> Stream.of(column.split("\\+", -1))).toList();
    List<String> notes = new ArrayList<>();
    for (Tested system : systems) {
      FaultKinds.lines(FaultKinds.leftOut(words, base.nodes(), system.means()))
          .forEach(
              line -> notes.add("not available here on %s: %s".formatted(system.name(), line)));
      SortedMap<String, String> unserved = new TreeMap<>(system.unserved());
      unserved.keySet().retainAll(workloads);
      if (isPaired() && !pairable(system).equals(possible(system))) {
        unserved.put(DATAGRAMS, "the server sends none");
      }
      FaultKinds.lines(unserved)
          .forEach(line -> notes.add("left out on %s: %s".formatted(system.name(), line)));
    }
    return notes;
  }
}
