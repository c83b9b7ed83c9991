package dev.assay.suite;

import dev.assay.batch.PlannedRun;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Workload;
import dev.assay.engine.StretchDecision;
import dev.assay.engine.backend.FittedRun;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import dev.assay.engine.system.SystemExtension;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.DefaultFaults;
import dev.assay.nemesis.FaultKinds;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans a suite's runs. A cell is a system, a workload and faults. Each seed derives from the
 * suite's seed, the workload, the faults and a number, so removing a cell does not affect the
 * others. Every cell runs once before any runs twice, which preserves breadth when time is short.
 */
public record SuitePlan(SuiteRequest request) {
  private static final int CLIENTS = 8;

  /** The minimum number of fault kinds paired with each workload. */
  private static final int KINDS = 3;

  /** A short run has time to prove this many kinds. */
  private static final int MOST_KINDS = 4;

  private static final String NONE = "none";
  private static final String CLIENTS_GROUP = FaultKind.Track.CLIENTS.word();

  /** With {@code likeRun}, it has the time limit and the clients of a default run. */
  private record Cell(
      SuiteRequest.Tested system,
      String workload,
      List<String> words,
      List<String> kinds,
      boolean likeRun) {
    Cell(SuiteRequest.Tested system, String workload, List<String> words, List<String> kinds) {
      this(system, workload, words, kinds, false);
    }
  }

  /** In order. Throws {@link IllegalArgumentException} for an unknown or impossible fault. */
  public static List<PlannedRun> of(SuiteRequest request) {
    SuitePlan plan = new SuitePlan(request);
    List<Cell> cells = plan.cells();
    List<PlannedRun> planned = new ArrayList<>();
    for (int number = 0; number < request.seeds(); number++) {
      for (Cell cell : cells) {
        planned.add(new PlannedRun(plan.spec(cell, number), cell.words()));
      }
    }
    return List.copyOf(planned);
  }

  /** The kinds of fault of all cells of a system, sorted. */
  List<String> kinds(SuiteRequest.Tested system) {
    return cells().stream()
        .filter(cell -> cell.system().equals(system))
        .flatMap(cell -> cell.kinds().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private List<Cell> cells() {
    Set<Cell> cells = new LinkedHashSet<>();
    for (SuiteRequest.Tested system : request.systems()) {
      List<String> workloads = request.workloads().stream().filter(system::serves).toList();
      likeDefaultRun(system).stream().filter(this::hasStretches).limit(1).forEach(cells::add);
      if (request.isPaired()) {
        cells.addAll(paired(system, workloads));
        cells.addAll(ofClients(system, workloads));
        continue;
      }
      List<String> columns = request.faults().isEmpty() ? groups(system.means()) : request.faults();
      for (String workload : workloads) {
        for (String column : columns) {
          Cell cell = cell(system, workload, column);
          cells.addAll(request.faults().isEmpty() ? allowed(cell) : List.of(cell));
        }
      }
    }
    return List.copyOf(cells);
  }

  /** For each system whose runs have no stretches, although a user may expect some, the reason. */
  public static List<String> notes(SuiteRequest request) {
    SuitePlan plan = new SuitePlan(request);
    List<Cell> all = plan.cells();
    List<String> notes = new ArrayList<>();
    for (SuiteRequest.Tested system : request.systems()) {
      List<Cell> own = all.stream().filter(cell -> cell.system().equals(system)).toList();
      if (own.stream().noneMatch(plan::hasStretches)) {
        Stream.concat(plan.likeDefaultRun(system).stream(), own.stream())
            .map(cell -> plan.fitted(cell, 0).stretches())
            .filter(StretchDecision::expected)
            .findFirst()
            .ifPresent(
                none -> notes.add("no stretches on " + system.name() + ": " + none.reason()));
      }
    }
    return notes;
  }

  private boolean hasStretches(Cell cell) {
    return !fitted(cell, 0).stretches().kinds().isEmpty();
  }

  /** The candidates for the cell with stretches, for which quick runs are too short. */
  private List<Cell> likeDefaultRun(SuiteRequest.Tested system) {
    int nodes = request.base().nodes();
    List<String> words =
        system.lease().ofClient() ? List.of("mixed") : DefaultFaults.words(nodes, system.means());
    if (!request.faults().isEmpty()
        || request.fit().limitGiven()
        || !FaultKinds.groups(nodes, system.means()).contains(words.getFirst())) {
      return List.of();
    }
    List<String> kinds = FaultKinds.expand(words, nodes, system.means());
    // The full profile may have this cell already, which then only moves to the front.
    boolean added =
        request.profile() == Profile.QUICK
            || !groups(system.means()).contains(String.join("+", words));
    return request.workloads().stream()
        .filter(system::serves)
        .sorted(Comparator.comparing(workload -> !workload.equals(RunRequest.DEFAULTS.workload())))
        .map(workload -> new Cell(system, workload, words, kinds, added))
        .toList();
  }

  /** With few workloads each gets several cells, since a run has time for only a few kinds. */
  private List<Cell> paired(SuiteRequest.Tested system, List<String> workloads) {
    // All systems get the same pairs, as far as they can have them.
    List<SuiteRequest.Tested> systems = request.systems();
    List<String> all =
        systems.stream().flatMap(it -> request.pairable(it).stream()).distinct().toList();
    List<String> served =
        request.workloads().stream()
            .filter(it -> systems.stream().anyMatch(one -> one.serves(it)))
            .toList();
    Map<String, Set<String>> paired = new FaultPairing(all, new TreeMap<>()).paired(served);
    paired.keySet().retainAll(workloads);
    List<Cell> cells = new ArrayList<>();
    paired.forEach((workload, own) -> {
      own.retainAll(request.pairable(system));
      for (List<String> some : shares(List.copyOf(own))) {
        cells.add(new Cell(system, workload, system.means().naming(some), some));
      }
    });
    return cells;
  }

  /**
   * The cells with faults of clients, on workloads of locks if there are any. On real nodes, each
   * kind is in one cell. Simulated runs are cheap and have no leases otherwise, so each of those
   * workloads gets all kinds, together with the server's usual faults.
   */
  private List<Cell> ofClients(SuiteRequest.Tested system, List<String> workloads) {
    List<String> resident = workloads.stream().filter(system.traits()::hasResidents).toList();
    List<String> locks = resident.stream().filter(Workloads::offersLeases).toList();
    List<String> chosen = locks.isEmpty() ? resident : locks;
    if (chosen.isEmpty()
        || !FaultKinds.groups(request.base().nodes(), system.means()).contains(CLIENTS_GROUP)) {
      return List.of();
    }
    if (request.sizing().affordsLeaseRuns()) {
      return chosen.stream().map(it -> cell(system, it, CLIENTS_GROUP + "+mixed")).toList();
    }
    List<String> kinds = system.fair(cell(system, "", CLIENTS_GROUP).kinds());
    List<Cell> cells = new ArrayList<>();
    for (List<String> some : shares(kinds)) {
      cells.add(new Cell(system, chosen.get(cells.size() % chosen.size()), some, some));
    }
    return List.copyOf(cells);
  }

  /** Splits kinds evenly over as few runs as have time for them. */
  private static List<List<String>> shares(List<String> kinds) {
    int runs = (kinds.size() + MOST_KINDS - 1) / MOST_KINDS;
    return IntStream.range(0, runs)
        .mapToObj(run -> kinds.subList(run * kinds.size() / runs, (run + 1) * kinds.size() / runs))
        .map(some -> some.stream().sorted().toList())
        .toList();
  }

  /** A group's cell without the faults that the claims rule out; none if it has no others. */
  private static List<Cell> allowed(Cell cell) {
    SuiteRequest.Tested system = cell.system();
    if (cell.words().contains(CLIENTS_GROUP) && !system.traits().hasResidents(cell.workload())) {
      return List.of();
    }
    List<String> fair = system.fair(cell.kinds());
    if (fair.equals(cell.kinds())) {
      return List.of(cell);
    }
    Cell rest = new Cell(system, cell.workload(), system.means().naming(fair), fair);
    return fair.isEmpty() ? List.of() : List.of(rest);
  }

  private Cell cell(SuiteRequest.Tested system, String workload, String column) {
    List<String> words = List.of(column.split("\\+", -1));
    List<String> kinds = FaultKinds.expand(words, request.base().nodes(), system.means());
    return new Cell(system, workload, words.equals(List.of(NONE)) ? List.of() : words, kinds);
  }

  /** No faults, then every possible group; of groups with the same kinds, only the first. */
  private List<String> groups(FaultKinds.Means means) {
    Map<List<String>, String> groups = new LinkedHashMap<>();
    groups.put(List.of(), NONE);
    for (String group : FaultKinds.groups(request.base().nodes(), means)) {
      groups.putIfAbsent(FaultKinds.expand(List.of(group), request.base().nodes(), means), group);
    }
    return List.copyOf(groups.values());
  }

  private RunSpec spec(Cell cell, int number) {
    RunSpec fitted = TestSetup.withUsualExtras(fitted(cell, number).spec(), request.hosting());
    RunSpec spec = fitted.withFaultPolicy(fitted.faultPolicy().optionalIf(request.isPaired()));
    RunSpec base = request.base(cell.system());
    return base.own().file().isEmpty()
        ? request.sizing().planned(spec, request)
        : spec.withRate(base.rate());
  }

  private FittedRun fitted(Cell cell, int number) {
    Seed seed =
        request
            .seed("suite")
            .fork(cell.workload())
            .fork(String.join("+", cell.words()))
            .fork(number);
    long limit = (cell.likeRun() ? RunRequest.DEFAULTS : request.base()).timeLimitMillis();
    RunSpec base = request.base(cell.system());
    boolean described = !base.own().file().isEmpty();
    long own = seed.random().nextInt(Integer.MAX_VALUE);
    RunSpec spec =
        base.withWorkload(cell.workload())
            .withFaults(cell.kinds())
            .withClients(cell.likeRun() || described ? base.concurrency() : CLIENTS, 0, limit)
            .withSeed(own);
    Workload workload = WorkloadCatalog.find(cell.workload(), spec.own().plugin());
    FaultPolicy usual = cell.system().means().usual();
    return FittedRun.of(request.hosting(), workload, request.fit(), spec, cell.words(), usual);
  }

  /**
   * Pairs each workload with a few fault kinds so that every possible kind is covered. A workload
   * first gets the kinds that expose seeded bugs in it or are {@linkplain
   * BuiltInWorkload#suiteFaults declared} for it. Unused kinds are then dealt out, and workloads
   * with too few get the least used.
   */
  private record FaultPairing(List<String> kinds, Map<String, Integer> uses) {
    /** The kinds of each workload, starting with those known to break it. */
    Map<String, Set<String>> paired(List<String> workloads) {
      Map<String, Set<String>> all = new LinkedHashMap<>();
      for (String workload : workloads) {
        Set<String> own = new LinkedHashSet<>();
        weakest(workload).stream().limit(KINDS - 1).forEach(kind -> take(own, kind));
        all.put(workload, own);
      }
      List<String> left = new ArrayList<>(kinds);
      left.removeIf(kind -> used(kind) > 0);
      while (!left.isEmpty() && !all.isEmpty()) {
        take(Collections.min(all.values(), Comparator.comparingInt(Set::size)), left.removeFirst());
      }
      for (Set<String> own : all.values()) {
        while (own.size() < Math.min(KINDS, kinds.size())) {
          take(own, rarest(own));
        }
      }
      return all;
    }

    /**
     * The kinds that expose seeded bugs in the workload: least used so far first, then most
     * frequent.
     */
    private List<String> weakest(String workload) {
      Map<String, Integer> times = new TreeMap<>();
      Workloads.of(workload)
          .map(BuiltInWorkload::suiteFaults)
          .orElse(List.of())
          .forEach(kind -> times.put(kind.word(), 1));
      for (SystemExtension each : SystemExtension.ALL) {
        each.exposingFaults(workload).forEach(kind -> times.merge(kind, 1, Integer::sum));
      }
      return kinds.stream()
          .filter(times::containsKey)
          .sorted(
              Comparator.<String>comparingInt(this::used)
                  .thenComparingInt(kind -> -times.getOrDefault(kind, 0)))
          .toList();
    }

    private String rarest(Set<String> without) {
      return kinds.stream()
          .filter(kind -> !without.contains(kind))
          .min(Comparator.comparingInt(this::used))
          .orElseThrow();
    }

    private void take(Set<String> own, String kind) {
      if (own.add(kind)) {
        uses.merge(kind, 1, Integer::sum);
      }
    }

    private int used(String kind) {
      return uses.getOrDefault(kind, 0);
    }
  }
}
