package dev.assay.tools.bench;

import dev.assay.core.spi.Coordination;
import dev.assay.tools.bench.Load.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Measures each kind of work on running servers.
 *
 * @param library opens a session of the system's client library at an address
 * @param serverTime the servers' processor time, unless they share this process
 */
record Rates(
    Coordination.Factory library, List<String> addresses, Optional<Supplier<Duration>> serverTime) {
  /** New sessions work for this share of a measurement before it begins. */
  private static final int SETTLING_SHARE = 5;

  private static final List<Job> JOBS =
      List.of(
          new Job(Work.WRITES, 1, 1),
          new Job(Work.WRITES, 64, 1),
          new Job(Work.WRITES, 256, 1),
          new Job(Work.WRITES, 8, 200),
          new Job(Work.READS, 64, 1),
          new Job(Work.READS, 8, 200));

  private record Job(Work work, int sessions, int inFlight) {
    String name() {
      return work.word() + "-" + sessions + (inFlight > 1 ? "x" + inFlight : "");
    }
  }

  private interface Opening {
    LoadGenerator open(int sessions) throws IOException;
  }

  List<Reading> withLibrary(String prefix, long millis) throws IOException, InterruptedException {
    return measure(sessions -> new Load(library, addresses, sessions), prefix, millis);
  }

  List<Reading> withLightLoad(String prefix, long millis) throws IOException, InterruptedException {
    return measure(sessions -> new LightLoad(addresses, sessions), prefix, millis);
  }

  /** Spreads about {@code millis} over all kinds of work, from both generators. */
  void warmUp(long millis) throws IOException, InterruptedException {
    long each = millis * SETTLING_SHARE / (SETTLING_SHARE + 1) / (2L * JOBS.size());
    var _ = withLightLoad("", each);
    var _ = withLibrary("", each);
  }

  private List<Reading> measure(Opening generator, String prefix, long millis)
      throws IOException, InterruptedException {
    List<Reading> all = new ArrayList<>();
    for (Job job : JOBS) {
      try (LoadGenerator load = generator.open(job.sessions())) {
        var _ = load.measure(job.work(), job.inFlight(), millis / SETTLING_SHARE);
        long servers = serverNanos();
        long clients = Rounds.processCpu();
        Load.Measured measured = load.measure(job.work(), job.inFlight(), millis);
        String name = prefix + job.name();
        all.addAll(measured.readings(name));
        if (serverTime.isPresent()) {
          all.add(
              new Reading(name + ".cpu", "us", (serverNanos() - servers) / 1e3 / measured.done()));
          all.add(
              new Reading(
                  name + ".client-cpu",
                  "us",
                  (Rounds.processCpu() - clients) / 1e3 / measured.done()));
        }
      }
    }
    return all;
  }

  private long serverNanos() {
    return serverTime.map(time -> time.get().toNanos()).orElse(0L);
  }
}
