package dev.assay.engine.system;

import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.Backend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Knowledge of a built-in system that needs the harness's classes, and so cannot be on the system's
 * own class path. Found by the service loader; holds no state. Invalid input throws {@link
 * UsageException}.
 */
public interface SystemExtension {
  List<SystemExtension> ALL =
      ServiceLoader.load(SystemExtension.class, SystemExtension.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  /** An optional ability of a server: it knows all of its settings. */
  interface KnownSettings {
    /** Rejects settings that the server would ignore, which would make the verdict misleading. */
    void require(Map<String, String> settings);
  }

  /** The name of the system. */
  String system();

  /** Adds abilities to the system's definitions. */
  SystemProvider extend(SystemProvider system);

  /** Rejects the settings of another system if they have a meaning only for this one. */
  void requireUnused(Map<String, String> settings);

  /** Rejects a name that is not one of the system's seeded bugs. */
  void requireBug(String bug);

  /**
   * The defaults of a run that exposes a seeded bug.
   *
   * @param hosting null if the user has chosen none
   * @param customized whether the user has chosen a workload or faults
   */
  RunSpec exposing(String bug, @Nullable Backend hosting, boolean customized, long seed);

  /** The fault kinds that expose seeded bugs in a workload, once for each bug. */
  List<String> exposingFaults(String workload);

  static Optional<SystemExtension> of(String system) {
    return ALL.stream().filter(each -> each.system().equals(system)).findFirst();
  }
}
