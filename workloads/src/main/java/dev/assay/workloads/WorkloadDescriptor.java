package dev.assay.workloads;

import dev.assay.core.spi.Workload.Ability;
import dev.assay.core.spi.Workload.Writes;
import dev.assay.history.fault.FaultKind;
import dev.assay.workloads.BuiltInWorkload.Calls;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fixed properties of a {@link BuiltInWorkload}, whose methods of the same names describe those
 * that are not listed here.
 *
 * @param needs the calls that a client without a tree must declare
 * @param optional those of the {@code needs} that the workload does without if a client lacks them
 * @param specialApi the API that it needs, if only clients that name it as a special workload have
 *     that
 * @param reads the operations that change nothing, if that is not just the one named "read"
 * @param valueBytes the size to which its values may be padded; 0 unless they are opaque to the
 *     server
 * @param independentKeys whether different ensembles of a ring may own its znodes
 * @param relaxed whether it checks a weaker guarantee on another workload's operations
 * @param features the parts that a run may {@linkplain BuiltInWorkload#without do without}
 * @param clientsPerLock how many clients compete for each lock or election; 0 if it has none
 */
record WorkloadDescriptor(
    String name,
    List<String> operations,
    String description,
    Calls calls,
    List<String> needs,
    List<String> optional,
    @Nullable String specialApi,
    @Nullable List<String> reads,
    @Nullable String keyRead,
    Set<Ability> abilities,
    @Nullable Writes afterCrash,
    int valueBytes,
    boolean independentKeys,
    boolean relaxed,
    List<String> extras,
    List<String> features,
    int priority,
    int clientsPerLock,
    List<FaultKind> suiteFaults) {
  /** The properties with their defaults, which a constructor sets before it calls {@code super}. */
  static final class Draft {
    final String name;
    final List<String> operations;
    String description = "";
    Calls calls = Calls.NONE;
    List<String> needs = List.of();
    List<String> optional = List.of();
    @Nullable String specialApi;
    @Nullable List<String> reads;
    @Nullable String keyRead;
    Set<Ability> abilities = Set.of();
    @Nullable Writes afterCrash;
    int valueBytes;
    boolean independentKeys;
    boolean relaxed;
    List<String> extras = List.of();
    List<String> features = List.of();
    int priority;
    int clientsPerLock;
    List<FaultKind> suiteFaults = List.of();

    Draft(String name, String... operations) {
      this.name = name;
      this.operations = List.of(operations);
    }

    WorkloadDescriptor build() {
      return new WorkloadDescriptor(
          name,
          operations,
          description,
          calls,
          needs,
          optional,
          specialApi,
          reads,
          keyRead,
          Collections.unmodifiableSet(abilities),
          afterCrash,
          valueBytes,
          independentKeys,
          relaxed,
          extras,
          features,
          priority,
          clientsPerLock,
          suiteFaults);
    }
  }
}
