package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.clock.PretendedClocks;
import dev.assay.cluster.disk.UnmountedDisk;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.cluster.resource.PretendedGroup;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/**
 * Two faults on one node and its links, with the code of runs and a server that looks at its own
 * data.
 */
final class Meeting implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final String NODE = "n1";

  /** So many records are in several files. */
  private static final int ENOUGH = 40;

  private final SplittableRandom dice;
  private final Map<String, ServingNode> nodes = new TreeMap<>();
  private final Map<String, UnmountedDisk> disks = new TreeMap<>();
  private final Map<String, PretendedGroup> groups = new TreeMap<>();
  private final NodeFaults processes;
  private final PretendedClocks clocks;
  private final TalkedLinks links;
  private final FaultDispatcher dispatcher;
  private final Thread pressure;
  private final Set<String> members = new ConcurrentSkipListSet<>();
  private final List<String> story = new ArrayList<>();
  private final long began = MonotonicClock.nanos();
  private volatile boolean over;
  private volatile boolean kernelKills = true;

  Meeting(Path folder, SplittableRandom dice) throws IOException {
    this(folder, dice, ServingNode.Manner.values());
  }

  /** One of nodes that have some of these manners. */
  Meeting(Path folder, SplittableRandom dice, ServingNode.Manner... manners) throws IOException {
    this.dice = dice;
    ServerDefinition server = FakeSystem.server(new Served());
    for (String name : List.of(NODE, "n2")) {
      Path own = Files.createDirectories(folder.resolve(name));
      UnmountedDisk disk = UnmountedDisk.in(own);
      ServingNode.Manner manner = manners[dice.nextInt(manners.length)];
      story.add(name + " " + manner);
      disks.put(name, disk);
      groups.put(name, new PretendedGroup(own.resolve("group")));
      nodes.put(name, new ServingNode(server, name, own, disk, manner, dice.split()));
    }
    members.addAll(nodes.keySet());
    this.processes = new NodeFaults(nodes, new ThreadGrip(), PATIENCE);
    this.clocks = new PretendedClocks(nodes, processes);
    this.links = new TalkedLinks(NODE, "n2");
    List<FaultFamily> families =
        new ArrayList<>(List.of(processes, clocks.faults(), links.faults()));
    families.addAll(UnmountedDisk.faults(disks, processes));
    families.add(PretendedGroup.faults(groups, nodes, processes));
    families.add(new UpgradeFaults(processes));
    families.add(new MembershipFaults(processes, () -> Duration.ofDays(1)));
    this.dispatcher = new FaultDispatcher(families);
    for (ServingNode node : nodes.values()) {
      node.fill(dice.nextInt(3, 40));
      var _ = node.start();
    }
    SplittableRandom kernel = dice.split();
    this.pressure = Thread.ofPlatform().name("kernel").daemon().start(() -> press(kernel));
  }

  private ServingNode node() {
    return Objects.requireNonNull(nodes.get(NODE));
  }

  /** What the kernel does to nodes that are short of something. */
  private void press(SplittableRandom kernel) {
    while (!over) {
      Pause.millis(50);
      for (ServingNode node : nodes.values()) {
        Optional<ServingNode.Lived> life = node.running();
        try {
          if (life.isPresent()
              && Objects.requireNonNull(groups.get(node.name()))
                  .press(kernel.nextInt(4) == 0 && kernelKills)) {
            life.get().signal(ThreadGrip.KILL);
          }
        } catch (IOException e) {
          throw new IllegalStateException(e);
        }
      }
    }
  }

  private FaultAction action(int id, ActionKind kind) {
    Map<String, Object> parameters = new TreeMap<>();
    parameters.put("file", dice.nextLong(100));
    parameters.put("millionths", dice.nextLong(1_000_000));
    parameters.put("bit", dice.nextLong(8));
    parameters.put("failing", dice.nextBoolean() ? "sync" : "write");
    parameters.put("syncMillis", 20L);
    parameters.put("cpuPercent", 5L);
    parameters.put("memoryPercent", 50L);
    parameters.put("offsetMillis", 1_000L + dice.nextInt(9_000));
    parameters.put("ratePermille", 5_000L);
    parameters.put("delayMillis", 20L);
    parameters.put("lossPercent", 40L);
    parameters.put("lifeMillis", 500L);
    parameters.put("bytesPerSecond", 16_000L);
    List<Link> hit =
        LinkFaults.KINDS.contains(kind)
            ? links.links().subList(0, dice.nextInt(1, links.links().size() + 1))
            : List.of();
    return new FaultAction(id, kind, List.of(NODE), hit, parameters);
  }

  private CompletableFuture<Evidence> begin(FaultAction action) {
    return told(action.kind() + " in", done -> dispatcher.inject(action, done::complete));
  }

  private CompletableFuture<Evidence> end(FaultAction action) {
    return told(action.kind() + " out", done -> dispatcher.heal(action, done::complete));
  }

  private interface Call {
    void with(CompletableFuture<Evidence> done);
  }

  private CompletableFuture<Evidence> told(String what, Call call) {
    CompletableFuture<Evidence> done = new CompletableFuture<>();
    var told =
        done.whenComplete((evidence, _) -> {
          synchronized (story) {
            story.add(
                "%d ms: %s: %s, %s%s"
                    .formatted(
                        (MonotonicClock.nanos() - began) / 1_000_000,
                        what,
                        evidence.proven() ? "proven" : "not proven",
                        evidence.proof(),
                        evidence.details().containsKey("harnessFailed") ? " (ITS OWN FAULT)" : ""));
          }
        });
    call.with(done);
    return told;
  }

  /**
   * Begins the one and then the other, and ends them in the same order or the other way round.
   *
   * @return what is not as it was
   */
  List<String> of(ActionKind one, ActionKind other, boolean sameOrder)
      throws IOException, InterruptedException {
    int first = 2 * dice.nextInt(1_000);
    FaultAction a = action(first, one);
    FaultAction b = action(first + 1, other);
    Pause.millis(dice.nextInt(100, 250));
    CompletableFuture<Evidence> begun = begin(a);
    Pause.millis(dice.nextInt(150));
    CompletableFuture<Evidence> second = begin(b);
    Pause.millis(dice.nextInt(300));
    CompletableFuture<Evidence> ended = end(sameOrder ? a : b);
    List<String> wrong = new ArrayList<>();
    List<Integer> joining = List.of();
    if (dice.nextBoolean()) {
      FaultAction healed = sameOrder ? a : b;
      boolean proven = ended.join().proven();
      // A member that the other fault keeps down or paused cannot join yet, and may still exit for
      // that reason. A pause that waits for the node can catch it between its start and its answer.
      if (!proven
          && healed.kind() == ActionKind.MEMBERSHIP
          && (!processes.holders(NODE, healed.id()).isEmpty()
              || processes.betweenPauses(NODE, paused -> paused))) {
        joining = List.of(healed.id());
      }
      FaultAction left = sameOrder ? b : a;
      if ((sameOrder ? second : begun).join().proven() && !lasts(left.kind())) {
        wrong.add(left.kind() + " was ended by the healing of " + (sameOrder ? one : other));
      }
    } else {
      Pause.millis(dice.nextInt(150));
    }
    CompletableFuture.allOf(ended, end(sameOrder ? b : a)).join();
    wrong.addAll(wrong(joining));
    return wrong;
  }

  /**
   * Cuts a file off, lets the node's server write behind the new end before it notices, and heals.
   *
   * @return what is said of the healing
   */
  Evidence goesOnBehindACut() throws IOException, InterruptedException {
    var _ = Deadline.in(LIMIT).poll(() -> node().acknowledged() > ENOUGH);
    FaultAction cut = action(1, ActionKind.TRUNCATE);
    begin(cut).join();
    UnmountedDisk disk = Objects.requireNonNull(disks.get(NODE));
    for (String name : disk.files()) {
      disk.write(name, disk.size(name), new byte[] {1}, true);
    }
    return end(cut).join();
  }

  /**
   * Under a memory limit, the node is restarted and its next process is killed by the kernel, but
   * takes longer to exit than healing takes.
   *
   * @return what is not as it was
   */
  List<String> exitsLateAfterAnOomKill() throws IOException, InterruptedException {
    kernelKills = false;
    FaultAction limit = action(1, ActionKind.MEMORY);
    FaultAction kill = action(2, ActionKind.KILL);
    begin(limit).join();
    begin(kill).join();
    end(kill).join();
    ServingNode.Lived doomed = node().running().orElseThrow();
    var _ = Objects.requireNonNull(groups.get(NODE)).press(true);
    end(limit).join();
    doomed.signal(ThreadGrip.KILL);
    return wrong(List.of());
  }

  /** A node gets SIGTERM under a disk fault, and exits only after both faults are healed. */
  List<String> exitsLateAfterAStop() throws IOException, InterruptedException {
    FaultAction disk = action(1, ActionKind.DISK_READONLY);
    FaultAction stop = action(2, ActionKind.STOP);
    FaultAction pause = action(3, ActionKind.PAUSE);
    begin(pause).join();
    begin(disk).join();
    begin(stop).join();
    end(stop).join();
    end(disk).join();
    end(pause).join();
    return wrong(List.of());
  }

  /** Ends of servers that no fault is to blame for. */
  List<String> unprovoked() {
    return List.copyOf(node().unprovoked());
  }

  /** Whether a fault that must be there still is, as far as that can be seen. */
  private boolean lasts(ActionKind kind) throws IOException {
    return switch (kind) {
      case CPU, MEMORY -> Objects.requireNonNull(groups.get(NODE)).limited();
      case DISK_SLOW, DISK_FULL, DISK_READONLY ->
          Objects.requireNonNull(disks.get(NODE)).troubled();
      case CLOCK_JUMP, CLOCK_SKEW, CLOCK_DRIFT, CLOCK_RATE -> !clocks.right();
      case CUT, DELAY, LOSS, BANDWIDTH -> links.has(kind);
      default -> true;
    };
  }

  private List<String> wrong(List<Integer> excusing) throws IOException, InterruptedException {
    List<String> wrong = new ArrayList<>();
    if (!answers()) {
      wrong.add("it does not answer");
    }
    if (!node().excuses().toString().equals(excusing.toString())
        || !processes.holders(NODE, -1).isEmpty()) {
      wrong.add("held by " + processes.holders(NODE, -1) + ", excused by " + node().excuses());
    }
    for (String name : nodes.keySet()) {
      if (Objects.requireNonNull(disks.get(name)).troubled()) {
        wrong.add("the disk of " + name + " is not as it was");
      }
      if (Objects.requireNonNull(groups.get(name)).limited()) {
        wrong.add(name + " is limited");
      }
    }
    if (!clocks.right()) {
      wrong.add("a clock is wrong");
    }
    wrong.addAll(links.wrong());
    wrong.addAll(afterPowerLoss());
    nodes.values().forEach(node -> wrong.addAll(node.unprovoked()));
    return wrong;
  }

  private boolean answers() throws IOException, InterruptedException {
    return Deadline.in(LIMIT)
        .poll(() -> node().running().filter(ServingNode.Lived::answers).isPresent());
  }

  /** What was healed stays healed, whatever was not synced when it was. */
  private List<String> afterPowerLoss() throws IOException, InterruptedException {
    UnmountedDisk disk = Objects.requireNonNull(disks.get(NODE));
    Optional<ServingNode.Lived> life = node().running();
    if (life.isPresent()) {
      life.get().provoked().set(true);
      life.get().signal(ThreadGrip.KILL);
      var _ = Deadline.in(LIMIT).poll(() -> !life.get().running());
    }
    disk.lose(dice.nextLong());
    try {
      new RecordLog(disk).open(node().acknowledged());
      return List.of();
    } catch (RecordLog.DamagedException e) {
      return List.of("after all, its data are damaged: " + e.getMessage());
    }
  }

  List<String> story() {
    synchronized (story) {
      return List.copyOf(story);
    }
  }

  /** Waits for the threads that write to the folder, which the test deletes next. */
  @Override
  public void close() throws IOException {
    over = true;
    dispatcher.close();
    clocks.close();
    links.close();
    List<ServingNode.Lived> lives =
        nodes.values().stream().flatMap(node -> node.running().stream()).toList();
    lives.forEach(life -> life.signal(ThreadGrip.KILL));
    try {
      if (!pressure.join(LIMIT)
          || !Deadline.in(LIMIT).poll(() -> lives.stream().noneMatch(ServingNode.Lived::running))) {
        throw new IOException(
            "%s still runs after %s s, after these steps: %s"
                .formatted(
                    pressure.isAlive() ? describe(pressure) : "a server",
                    LIMIT.toSeconds(),
                    story()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private static String describe(Thread thread) {
    return "%s (%s at %s)".formatted(thread, thread.getState(), List.of(thread.getStackTrace()));
  }

  /** The system whose nodes these are. */
  private final class Served implements SystemUnderTest, Membership, Abilities.CheckedFiles {
    @Override
    public String name() {
      return "served";
    }

    @Override
    public List<String> peerPorts() {
      return List.of();
    }

    @Override
    public long recoveryMillis() {
      return 3_000;
    }

    @Override
    public DurableFiles durableFiles(List<String> names) {
      return RecordLog.durable(names);
    }

    @Override
    public Command command(NodePlan plan) {
      throw new UnsupportedOperationException("nothing is started");
    }

    @Override
    public NodeStatus status(NodePlan plan) {
      boolean answers =
          Objects.requireNonNull(nodes.get(plan.name()))
              .running()
              .filter(ServingNode.Lived::answers)
              .isPresent();
      return new NodeStatus(answers, answers ? "leader" : "", 1, "");
    }

    @Override
    public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
      throw new UnsupportedOperationException("nobody asks it");
    }

    @Override
    public List<String> members(NodePlan node) {
      return List.copyOf(new TreeSet<>(members));
    }

    @Override
    public void leave(NodePlan member, NodePlan other) {
      members.remove(member.name());
    }

    @Override
    public void join(NodePlan member, NodePlan other) {
      members.add(member.name());
    }
  }
}
