package dev.assay.engine.workload;

import dev.assay.core.spi.Workload;
import dev.assay.engine.UsageException;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The workloads of a command: the built-in ones, and the user's {@code own} from the class path and
 * the plugin. Every method throws {@link UsageException} for a broken or unknown workload.
 */
public record WorkloadCatalog(List<Workload> own) {
  /** Runs the plugin's code. {@code plugin} is the path of a jar, or empty. */
  public static WorkloadCatalog of(String plugin) {
    ClassLoader loader =
        plugin.isEmpty()
            ? Thread.currentThread().getContextClassLoader()
            : PluginJar.loader(plugin);
    Map<String, Workload> own = new TreeMap<>();
    for (Workload found : UsageException.unlessGiven(() -> Workloads.load(loader, false))) {
      Workload guarded = GuardedWorkload.of(found);
      UsageException.refuse(
          own.put(guarded.name(), guarded) != null,
          "two workloads are named " + guarded.name() + "; rename one");
    }
    return new WorkloadCatalog(List.copyOf(own.values()));
  }

  /** Loads the plugin only if the workload is not built in. */
  public static Workload find(String name, String plugin) {
    return Workloads.of(name).<Workload>map(ours -> ours).orElseGet(() -> of(plugin).named(name));
  }

  public Workload named(String name) {
    return Stream.<Workload>concat(Workloads.builtIn().stream(), own.stream())
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> UsageException.unknown("workload", name, names()));
  }

  public List<String> names() {
    return withOwn(Workloads.all());
  }

  /** The names of the user's workloads, followed by these. */
  public List<String> withOwn(List<String> builtIn) {
    return Stream.concat(own.stream().map(Workload::name), builtIn.stream()).toList();
  }

  /** The error for a stored run. Its files are data, so a jar that they name is not loaded. */
  public static String needsPlugin(String name) {
    return "its workload %s is unknown; if a plugin defines it, pass that with --plugin JAR"
        .formatted(name);
  }
}
