package dev.assay.workloads;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.core.spi.Workload;
import dev.assay.workloads.BuiltInWorkload.Calls;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The built-in workloads, which {@code META-INF/services} lists as a plugin lists its own. */
public final class Workloads {
  private static final Map<String, BuiltInWorkload> LOADED = new TreeMap<>();

  private Workloads() {}

  /** Sorted by name. Throws {@link IllegalArgumentException} if a list of services is broken. */
  public static synchronized List<BuiltInWorkload> builtIn() {
    if (LOADED.isEmpty()) {
      load(Workloads.class.getClassLoader(), true)
          .forEach(each -> LOADED.put(each.name(), (BuiltInWorkload) each));
    }
    return List.copyOf(LOADED.values());
  }

  /** Creates a loader's built-in or other workloads, or throws {@link IllegalArgumentException}. */
  public static List<Workload> load(ClassLoader loader, boolean builtIn) {
    try {
      return ServiceLoader.load(Workload.class, loader).stream()
          .filter(each -> BuiltInWorkload.class.isAssignableFrom(each.type()) == builtIn)
          .map(ServiceLoader.Provider::get)
          .toList();
    } catch (ServiceConfigurationError | LinkageError broken) {
      String cause = broken.getCause() == null ? "" : " (" + broken.getCause() + ")";
      throw new IllegalArgumentException(
          "a workload cannot be loaded: " + broken.getMessage() + cause, broken);
    }
  }

  /** The workloads that a suite or a simulation runs on the reference server by default; sorted. */
  public static List<String> names() {
    return where(each ->
        each.calls() != Calls.TRANSACTIONS
            && !each.calls().isDeclared()
            && !each.descriptor.relaxed()
            && each.descriptor.specialApi() == null);
  }

  /** The workloads that use one service's own API. */
  public static List<String> special() {
    return where(each -> each.descriptor.specialApi() != null);
  }

  /** The {@link #special} workloads but those that a client offers, each with the reason. */
  public static Map<String, String> specialExcept(Set<String> offered) {
    Map<String, String> reasons = new TreeMap<>();
    special()
        .forEach(
            name -> reasons.put(name, "the workload needs " + named(name).descriptor.specialApi()));
    reasons.keySet().removeAll(offered);
    return reasons;
  }

  /** The workloads that need a client with transactions. */
  public static List<String> transactional() {
    return where(each -> each.calls() == Calls.TRANSACTIONS);
  }

  /** The workloads that a suite adds to the {@link #names} if a system supports them. */
  public static List<String> additional() {
    return Stream.concat(
            where(each -> each.calls().isDeclared() && each.calls() != Calls.REVISIONS).stream(),
            special().stream())
        .toList();
  }

  /** The workloads that only a client which declares their operations can run. */
  public static List<BuiltInWorkload> declared() {
    return builtIn().stream().filter(each -> each.calls().isDeclared()).toList();
  }

  /** All but the relaxed workloads, which run only when they are named. */
  public static List<String> strict() {
    return Stream.of(names(), special(), transactional(), where(each -> each.calls().isDeclared()))
        .flatMap(List::stream)
        .toList();
  }

  /** The names that {@link #named} knows. */
  public static List<String> all() {
    return Stream.concat(strict().stream(), where(each -> each.descriptor.relaxed()).stream())
        .toList();
  }

  private static List<String> where(Predicate<BuiltInWorkload> which) {
    return builtIn().stream().filter(which).map(Workload::name).toList();
  }

  /** Throws {@link IllegalArgumentException} unless the reference server can run it. */
  public static String simulated(String name) {
    BuiltInWorkload workload = named(name);
    String need =
        switch (workload.calls()) {
          case TRANSACTIONS -> "transactions that the reference server lacks";
          case LOG -> "logs that the reference server lacks";
          case REVISIONS -> "revisions that the reference server lacks";
          case IDS -> "a generator of ids that the reference server lacks";
          case SHARED_LOCKS, VIEWS -> "a client program or a plugin that has its operations";
          case NONE, UNCHANGED, DATA, LOCKS, BANK ->
              workload instanceof EtcdLockWorkload
                  ? "a lock service that the reference server lacks"
                  : "";
        };
    Arguments.refuse(!need.isEmpty(), "the workload " + name + " needs " + need);
    return name;
  }

  /** The workloads that a client with only these operations cannot run, each with the reason. */
  public static Map<String, String> unsupported(
      Collection<? extends Workload> workloads, Set<String> operations) {
    Map<String, String> unsupported = new TreeMap<>();
    for (Workload each : workloads) {
      List<String> missing =
          each instanceof BuiltInWorkload known
              ? known.lacking(operations)
              : each.needs().stream().filter(f -> !operations.contains(f)).toList();
      if (each instanceof BuiltInWorkload ours && ours.calls() == Calls.NONE) {
        unsupported.put(
            each.name(),
            "the workload needs a ZooKeeper-style tree of znodes" + counterpart(each.name()));
      } else if (!missing.isEmpty()) {
        unsupported.put(
            each.name(),
            "the client does not declare the operations " + String.join(", ", missing));
      }
    }
    return unsupported;
  }

  private static String counterpart(String ofTree) {
    return switch (ofTree) {
      case "membership", "ephemeral" -> " (for other clients, it is called discovery)";
      case "config", "watch" -> " (for other clients, it is called cache)";
      default -> "";
    };
  }

  public static Optional<BuiltInWorkload> of(String name) {
    return builtIn().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** An unknown name throws {@link IllegalArgumentException}, which lists the known ones. */
  public static BuiltInWorkload named(String name) {
    return of(name)
        .orElseThrow(
            () -> new IllegalArgumentException(KnownNames.unknown("workload", name, all())));
  }

  /** Whether this is a built-in workload with the extra {@link BuiltInWorkload#LEASES}. */
  public static boolean offersLeases(String name) {
    return of(name).filter(it -> it.extras().contains(BuiltInWorkload.LEASES)).isPresent();
  }
}
