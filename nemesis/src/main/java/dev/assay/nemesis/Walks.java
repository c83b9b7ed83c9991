package dev.assay.nemesis;

import dev.assay.core.plan.Role;
import dev.assay.core.plan.Stretch;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Draws stretches from the rows of {@link Occasion}, which know little of the protocol.
 *
 * @param exact whether they wait for single events, which needs virtual time
 */
public record Walks(List<String> kinds, Server server, boolean exact, Odds odds, Absence absence) {
  /** The kinds of fault that walks use, and chains do not. */
  public static final List<String> OWN_KINDS =
      FaultKind.words(
          List.of(
              FaultKind.RESET,
              FaultKind.HOLD_THREAD,
              FaultKind.DEAD_CONNECTION,
              FaultKind.LATE_REQUEST));

  public Walks(List<String> kinds, Server server, boolean exact) {
    this(kinds, server, exact, Odds.MEAN, Absence.USUAL);
  }

  /**
   * What earlier runs have shown of the server.
   *
   * @param nodes the number of its voters
   * @param datagrams whether its nodes send one another datagrams
   * @param compacts whether it may take a snapshot within some hundred writes
   */
  public record Server(
      int nodes, boolean datagrams, boolean compacts, Snapshots snapshots, List<String> nonVoters) {
    public Server(int nodes, boolean datagrams, boolean compacts) {
      this(nodes, datagrams, compacts, Snapshots.UNKNOWN, List.of());
    }

    /** The roles of all voters. */
    List<Role> all() {
      return IntStream.range(0, nodes)
          .mapToObj(rank -> rank == 0 ? Role.LEADER : Role.follower(rank))
          .toList();
    }
  }

  /**
   * How many writes a node must miss to need a snapshot.
   *
   * @param known whether the system has stated the number; else it is an estimate
   */
  public record Snapshots(int writes, boolean known) {
    public static final Snapshots UNKNOWN = new Snapshots(200, false);

    /** A server that needs more writes is too costly to compact along the way. */
    public static final int MOST_WRITES = 700;
  }

  /**
   * What happens while a node is away, besides the usual writes.
   *
   * @param outruns whether that alone is to make the node need a snapshot
   */
  public record Absence(int ballast, int quietSeconds, boolean outruns) {
    public static final Absence USUAL = new Absence(0, 0, false);
  }

  /** Those of the allowed kinds that walks use. */
  public static List<String> usable(List<String> allowed) {
    List<String> ofChains = Stretches.usable(allowed);
    return allowed.stream()
        .filter(
            kind -> ofChains.contains(kind) || (!ofChains.isEmpty() && OWN_KINDS.contains(kind)))
        .toList();
  }

  public Walks with(Absence other) {
    return new Walks(kinds, server, exact, odds, other);
  }

  /** A stretch of these rows. It is empty if the run lacks their faults. */
  public Stretch of(List<Occasion> rows, RandomGenerator random) {
    return write(random, steps -> new Walk(steps, this, random).through(rows));
  }

  /** A stretch of rows that are drawn by the odds. */
  public Stretch random(RandomGenerator random) {
    return write(random, steps -> new Walk(steps, this, random).random());
  }

  /** See {@link UniformFaults}. */
  public Stretch uniform(RandomGenerator random) {
    return write(random, steps -> UniformFaults.write(steps, this, random));
  }

  /**
   * One {@link Disturbance} of the clients' leases, which may be empty. Its waits are percentages
   * of the lease, so it runs only as a timed schedule.
   */
  public Stretch ofLease(ClientFaultDraws clients, boolean keepsData, RandomGenerator random) {
    return write(random, steps -> new Disturbance(steps, this, clients, random).ofLease(keepsData));
  }

  /** Only the steps of one deviation, to be inserted into a stretch. It may have none. */
  public Stretch deviation(RandomGenerator random) {
    return write(
        random,
        steps -> {
          List<Deviation> possible = Deviation.possible(steps);
          Deviation deviation = possible.get(random.nextInt(possible.size()));
          var _ = deviation.begin(steps, server.datagrams, random);
          steps.await(deviation.end(random));
        });
  }

  private Stretch write(RandomGenerator random, Consumer<StretchBuilder> moves) {
    StretchBuilder steps = new StretchBuilder(1, kinds, random);
    moves.accept(steps);
    return steps.build();
  }
}
