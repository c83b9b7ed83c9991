package dev.assay.virtual.cluster;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.verdict.Words;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.GuestClock;
import dev.assay.virtual.kernel.Job;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.ClientLink;
import dev.assay.virtual.net.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The sites of the resident clients, and the faults that hit them. A program's connections are
 * recognised by its process, wherever they lead. Other clients get ports of their own.
 */
final class ClientSites implements FaultFamily {
  static final Set<ActionKind> KINDS = Set.copyOf(ActionKind.on(FaultKind.Track.CLIENTS));

  private static final int FIRST_PORT = 22_000;
  private static final int PORTS_PER_CLIENT = 10;
  private static final int SIGKILL = 9;
  private static final long MILLI = 1_000_000;

  /** Many times the latency of a link without faults. */
  private static final Duration TEST_LIMIT = Duration.ofMillis(5);

  private static final Duration EXIT_LIMIT = Duration.ofSeconds(1);
  private static final Duration LOOK = Duration.ofMillis(2);

  private final Guest guest;
  private final Network network;
  private final Function<String, Address> nodes;
  private final RandomGenerator chances;
  private final Map<Integer, Site> sites = new TreeMap<>();

  /** The programs that each fault has paused. */
  private final Map<Integer, List<Job>> paused = new TreeMap<>();

  private final class Site implements ClientSite {
    private final int number;
    private final String name;
    private final ClientLink link = new ClientLink(network);
    private final GuestClock clock = guest.newClock();
    private @Nullable Job job;

    private Site(int number) {
      this.number = number;
      this.name = "client " + number;
    }

    @Override
    public String address(String node, String usual, boolean program) {
      if (program) {
        return usual;
      }
      Address target = nodes.apply(node);
      int port = FIRST_PORT + number * PORTS_PER_CLIENT + (target.ip() & 0xff) % PORTS_PER_CLIENT;
      guest.host.forward(port, target, FaultAction.CLIENTS, link);
      return "127.0.0.1:" + port;
    }

    @Override
    public Process launch(ProcessBuilder program) throws IOException {
      HostedProgram started = (HostedProgram) Machine.current().launch(program);
      started.job.reside(link, clock);
      job = started.job;
      return started;
    }

    @Override
    public boolean awaitWake(Duration limit) throws InterruptedException {
      CompletableFuture<Boolean> woken = new CompletableFuture<>();
      Runnable withdraw =
          running().map(it -> it.awaitWake(() -> woken.complete(true))).orElse(() -> {});
      try {
        return Machine.current().await(woken, limit);
      } catch (ExecutionException | TimeoutException _) {
        return false;
      } finally {
        withdraw.run();
      }
    }

    private Optional<Job> running() {
      return Optional.ofNullable(job).filter(Job::hasProcesses);
    }

    private boolean passesTest() throws InterruptedException {
      boolean[] arrived = {false};
      link.test(guest.host, () -> arrived[0] = true);
      Deadline.in(TEST_LIMIT).sleep();
      return arrived[0];
    }
  }

  /** {@code guest} runs the clients, and {@code nodes} gives a node's address. */
  ClientSites(Guest guest, Network network, Function<String, Address> nodes, Seed seed) {
    this.guest = guest;
    this.network = network;
    this.nodes = nodes;
    this.chances = seed.random();
  }

  ClientSite site(int client) {
    return sites.computeIfAbsent(client, Site::new);
  }

  /** Of the clients that share a program, only the first has a site. */
  private List<Site> sites(FaultAction action) {
    List<Integer> known = action.clients().stream().filter(sites::containsKey).toList();
    return (known.isEmpty() ? action.clients() : known)
        .stream().map(it -> sites.computeIfAbsent(it, Site::new)).toList();
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public Evidence inject(FaultAction action) throws InterruptedException {
    return switch (action.kind()) {
      case CLIENT_CUT, CLIENT_DELAY -> hinder(action);
      case CLIENT_RESET -> reset(action);
      case CLIENT_LOST_REPLY -> loseReply(action);
      default -> ofPrograms(action);
    };
  }

  private Evidence hinder(FaultAction action) throws InterruptedException {
    List<Site> hit = sites(action);
    if (hit.stream().noneMatch(site -> site.link.wasUsed())) {
      return Evidence.inapplicableNow(names(hit) + " had never connected to a node over TCP");
    }
    if (Boolean.TRUE.equals(action.parameters().get(Habit.ONE_CONNECTION))) {
      return delayOne(action, hit);
    }
    boolean cuts = action.kind() == ActionKind.CLIENT_CUT;
    for (Site site : hit) {
      if (cuts) {
        site.link.cut(action.id());
      } else {
        site.link.delay(action.id(), action.figure("delayMillis") * MILLI);
      }
    }
    boolean proven = true;
    for (Site site : hit) {
      proven &= !site.passesTest() || (!cuts && site.link.delayNanos() < TEST_LIMIT.toNanos());
    }
    String fate =
        cuts ? "was dropped" : "is held back for %d ms".formatted(action.figure("delayMillis"));
    String proof = "a test message to %s %s".formatted(names(hit), proven ? fate : "arrived");
    return new Evidence(proven, proof, Map.of());
  }

  private Evidence delayOne(FaultAction action, List<Site> hit) throws InterruptedException {
    long millis = action.figure("delayMillis");
    List<Site> pools = hit.stream().filter(it -> it.link.connectionCount() > 1).toList();
    pools.forEach(site -> site.link.delayOne(action.id(), millis * MILLI));
    Deadline deadline = patience(action);
    while (!pools.isEmpty() && !deadline.passed()) {
      List<Site> slow = pools.stream().filter(it -> it.link.hasSlowed(action.id())).toList();
      if (!slow.isEmpty()) {
        Site site = slow.getFirst();
        String proof =
            "a reply on one of the %d connections of %s is held back for %d ms"
                .formatted(site.link.connectionCount(), site.name, millis);
        return new Evidence(true, proof, Map.of());
      }
      Deadline.in(LOOK).sleep();
    }
    pools.forEach(site -> site.link.end(action.id(), chances));
    return Evidence.inapplicableNow(
        names(hit) + (pools.isEmpty() ? " had no second connection" : " got no reply"));
  }

  private Evidence reset(FaultAction action) throws InterruptedException {
    List<Site> hit = sites(action);
    Deadline deadline = patience(action);
    long count;
    while ((count = hit.stream().mapToLong(it -> it.link.reset()).sum()) == 0
        && !deadline.passed()) {
      Deadline.in(LOOK).sleep();
    }
    return count == 0
        ? Evidence.inapplicableNow(names(hit) + " had no connection")
        : new Evidence(
            true,
            "connections of %s that were reset: %d".formatted(names(hit), count),
            Map.of(LinkFaults.RESET_CONNECTIONS, count));
  }

  private Evidence loseReply(FaultAction action) throws InterruptedException {
    List<Site> hit = sites(action);
    List<String> lost = new ArrayList<>();
    for (Site site : hit) {
      site.link.spare(action.figure(FaultAction.SPARE, 0));
      site.link.loseReply(bytes -> lost.add("%d bytes for %s".formatted(bytes, site.name)));
    }
    Deadline deadline = patience(action);
    while (lost.size() < hit.size() && !deadline.passed()) {
      Deadline.in(LOOK).sleep();
    }
    hit.forEach(site -> site.link.loseReply(null));
    return lost.isEmpty()
        ? Evidence.inapplicableNow("no node sent anything to " + names(hit))
        : new Evidence(
            true, String.join(" and ", lost) + " were dropped, and the connection reset", Map.of());
  }

  private static Deadline patience(FaultAction action) {
    return Deadline.in(Duration.ofMillis(action.figure(FaultAction.WAIT_MILLIS, 1_000)));
  }

  private Evidence ofPrograms(FaultAction action) throws InterruptedException {
    List<Site> hit = sites(action).stream().filter(site -> site.running().isPresent()).toList();
    List<Job> jobs = hit.stream().flatMap(site -> site.running().stream()).toList();
    if (hit.isEmpty()) {
      return Evidence.inapplicableNow("no program of " + names(sites(action)) + " was running");
    }
    if (action.kind() == ActionKind.CLIENT_CLOCK_JUMP) {
      return shift(action, hit);
    }
    if (action.kind() == ActionKind.CLIENT_PAUSE) {
      jobs.forEach(job -> job.pause(true));
      paused.put(action.id(), jobs);
      return stopped(jobs, hit, jobs.stream().mapToLong(Job::threadCount).sum());
    }
    jobs.forEach(job -> job.signal(SIGKILL));
    Deadline deadline = Deadline.in(EXIT_LIMIT);
    while (jobs.stream().anyMatch(Job::hasProcesses) && !deadline.passed()) {
      Deadline.in(LOOK).sleep();
    }
    boolean gone = jobs.stream().noneMatch(Job::hasProcesses);
    String fate = gone ? "no process of %s is left" : "a process of %s still runs";
    return new Evidence(gone, fate.formatted(names(hit)), Map.of());
  }

  private static Evidence stopped(List<Job> jobs, List<Site> hit, long expected) {
    long stopped = jobs.stream().mapToLong(Job::stoppedThreads).sum();
    long threads = jobs.stream().mapToLong(Job::threadCount).sum();
    return new Evidence(
        stopped == expected,
        "%d of the %d threads of %s are stopped".formatted(stopped, threads, names(hit)),
        Map.of());
  }

  /** A library that never reads the wall clock is immune, so a reading is not required. */
  private Evidence shift(FaultAction action, List<Site> hit) throws InterruptedException {
    long nanos = action.figure("offsetMillis") * MILLI;
    long before = hit.getFirst().clock.ahead(true);
    hit.forEach(site -> site.clock.shiftWall(action.id(), nanos, 0));
    Deadline.in(TEST_LIMIT).sleep();
    long ahead = hit.getFirst().clock.ahead(true);
    return new Evidence(
        ahead != before,
        "the wall clock of %s is off by %+d ms".formatted(names(hit), ahead / MILLI),
        Map.of());
  }

  @Override
  public Evidence heal(FaultAction action) throws InterruptedException {
    List<Site> hit = sites(action);
    return switch (action.kind()) {
      case CLIENT_CUT, CLIENT_DELAY -> free(action, hit);
      case CLIENT_PAUSE -> {
        List<Job> jobs = Objects.requireNonNullElse(paused.remove(action.id()), List.of());
        jobs.forEach(job -> job.pause(false));
        boolean again = paused.values().stream().anyMatch(it -> !Collections.disjoint(it, jobs));
        yield again
            ? new Evidence(true, "another fault still pauses " + names(hit), Map.of())
            : stopped(jobs, hit, 0);
      }
      case CLIENT_CLOCK_JUMP -> {
        boolean read = hit.stream().anyMatch(site -> site.clock.seen(true).isPresent());
        hit.forEach(site -> site.clock.restoreWall(action.id()));
        String proof =
            "the clock is restored; %s %s the wrong time"
                .formatted(names(hit), read ? "read" : "never read");
        yield new Evidence(true, proof, Map.of("read", read));
      }
      default -> new Evidence(true, "the fault leaves nothing to undo", Map.of());
    };
  }

  private Evidence free(FaultAction action, List<Site> hit) throws InterruptedException {
    long held = hit.stream().mapToLong(site -> site.link.end(action.id(), chances)).sum();
    boolean proven = true;
    for (Site site : hit) {
      proven &= site.passesTest() || !site.link.isClear();
    }
    String fate =
        hit.stream().allMatch(site -> site.link.isClear())
            ? "a test message to %s " + (proven ? "arrived" : "did not arrive")
            : "another fault still affects %s";
    return new Evidence(proven, fate.formatted(names(hit)), Map.of("held", held));
  }

  private static String names(List<Site> sites) {
    return Words.list(sites.stream().map(site -> site.name).toList());
  }
}
