package dev.assay.nemesis;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Track;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Draws the roles and the lengths of faults that hit clients.
 *
 * @param locks whether the clients hold and await locks
 */
public record ClientFaultDraws(long leaseMillis, boolean locks) {
  /** Just below a lease, just above it, or well above it, in percent. */
  static int percentOfLease(RandomGenerator random) {
    return switch (random.nextInt(3)) {
      case 0 -> random.nextInt(55, 98);
      case 1 -> random.nextInt(103, 160);
      default -> random.nextInt(200, 350);
    };
  }

  /**
   * One of some faults of servers. It draws a track first, since the tracks differ much in their
   * numbers of kinds. Leases rest on processes, links and clocks, so those count four times.
   */
  public static <T> T ofServer(
      List<T> faults, Function<T, FaultKind> kind, RandomGenerator random) {
    List<Track> tracks = new ArrayList<>();
    for (Track each : faults.stream().map(kind).map(FaultKind::track).distinct().toList()) {
      boolean central = each == Track.PROCESS || each == Track.NETWORK || each == Track.CLOCK;
      tracks.addAll(Collections.nCopies(central ? 4 : 1, each));
    }
    Track track = tracks.get(random.nextInt(tracks.size()));
    List<T> some = faults.stream().filter(it -> kind.apply(it).track() == track).toList();
    return some.get(random.nextInt(some.size()));
  }

  /** A fault of replies needs a request to be under way, and so mostly waits for one. */
  ClientRole role(FaultKind kind, RandomGenerator random) {
    List<ClientRole> roles = new ArrayList<>(List.of(ClientRole.CLIENT, ClientRole.ALL));
    if (locks) {
      roles.set(0, ClientRole.WAITER);
      roles.addAll(List.of(ClientRole.HOLDER, ClientRole.ACQUIRER, ClientRole.RELEASER));
      roles.addAll(
          kind == FaultKind.CLIENT_LOST_REPLY || kind == FaultKind.CLIENT_DELAY
              ? List.of(ClientRole.ACQUIRER, ClientRole.ACQUIRER, ClientRole.RELEASER)
              : List.of(ClientRole.HOLDER, ClientRole.HOLDER, ClientRole.WAITER));
    }
    return roles.get(random.nextInt(roles.size()));
  }

  /** The parameters of a kind, relative to the lease. */
  Map<String, Object> figures(FaultKind kind, RandomGenerator random) {
    long near = leaseMillis * percentOfLease(random) / 100;
    return switch (kind) {
      case CLIENT_DELAY -> Map.of("delayMillis", random.nextBoolean() ? near : near / 3);
      case CLIENT_CLOCK_JUMP -> {
        long millis = random.nextBoolean() ? near : random.nextLong(near, 3_600_000);
        yield Map.of("offsetMillis", random.nextBoolean() ? millis : -millis);
      }
      default -> Map.of();
    };
  }

  /** A drawn plan, in which each fault of clients has a role and lasts about a lease. */
  public List<PlannedFault> fitted(List<PlannedFault> plan, Seed seed) {
    return plan.stream().map(fault -> fitted(fault, seed.fork(fault.id()).random())).toList();
  }

  private PlannedFault fitted(PlannedFault fault, RandomGenerator random) {
    FaultKind kind = FaultKind.named(fault.kind());
    if (!kind.hitsClient()) {
      return fault;
    }
    Map<String, Object> parameters = new TreeMap<>(fault.parameters());
    parameters.putAll(figures(kind, random));
    // While the servers are down, no client may have the role, and the run must still be
    // conclusive.
    ClientRole role = role(kind, random);
    parameters.put(PlanCodec.ROLES, new FaultTarget.OfClients(role, role.isOfLock()).words());
    long nanos =
        isInstant(kind) ? PlanCodec.STEP_NANOS : leaseMillis * percentOfLease(random) * 10_000;
    return new PlannedFault(fault.id(), fault.kind(), fault.atNanos(), nanos, parameters);
  }

  /** Whether the kind has done all its work when it is proven. */
  static boolean isInstant(FaultKind kind) {
    return kind == FaultKind.CLIENT_RESET || kind == FaultKind.CLIENT_LOST_REPLY;
  }
}
