package dev.assay.tools.bench;

import dev.assay.cluster.Deadline;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.engine.Stopwatch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Sessions spread over a cluster's nodes, each with a fixed number of requests in flight. */
final class Load implements LoadGenerator {
  static final long SESSION_MILLIS = 30_000;
  static final Duration PATIENCE = Duration.ofSeconds(90);
  static final long PATIENCE_MILLIS = PATIENCE.toMillis();
  static final int BYTES = 100;

  /** The limit for stored latencies, over all sessions. */
  static final int MOST_KEPT = 1 << 22;

  private final List<Lane> lanes = new ArrayList<>();

  enum Work {
    WRITES,

    READS,
    /** Each read follows a sync. */
    SYNC_READS;

    /** Its name in figures. */
    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Latencies are in milliseconds; {@code lost} requests lost their connection or had none. */
  record Measured(long done, long lost, double perSecond, double p50, double p99) {
    /** Sorts the latencies, which are in nanoseconds. */
    static Measured of(long done, long lost, double seconds, long[] all) throws IOException {
      if (all.length == 0) {
        throw new IOException("no request succeeded");
      }
      Arrays.sort(all);
      return new Measured(done, lost, done / seconds, quantile(all, 0.5), quantile(all, 0.99));
    }

    List<Reading> readings(String name) {
      return List.of(
          new Reading(name + ".per-second", "requests/s", perSecond),
          new Reading(name + ".p50", "ms", p50),
          new Reading(name + ".p99", "ms", p99),
          new Reading(name + ".lost", "requests", (double) lost));
    }
  }

  /** Opens the sessions, in the background. */
  Load(Coordination.Factory factory, List<String> nodes, int sessions) {
    for (int i = 0; i < sessions; i++) {
      Coordination session = factory.open(nodes.get(i % nodes.size()));
      lanes.add(new Lane(session, "/bench-" + i, MOST_KEPT / sessions));
    }
  }

  @Override
  public Measured measure(Work work, int inFlight, long millis)
      throws IOException, InterruptedException {
    for (Lane lane : lanes) {
      until(lane::prepare, "a session could not create its znode " + lane.path);
    }
    Round round =
        new Round(
            work, new Stopwatch(), millis * 1_000_000, new CountDownLatch(lanes.size() * inFlight));
    lanes.forEach(lane -> lane.begin(inFlight, round));
    if (!round.open().await(millis + 2 * SESSION_MILLIS, TimeUnit.MILLISECONDS)) {
      throw new IOException("the benchmark's requests timed out");
    }
    double seconds = round.watch().seconds();
    long[] all = lanes.stream().flatMapToLong(lane -> Arrays.stream(lane.kept())).toArray();

    long done = lanes.stream().mapToLong(lane -> lane.done.get()).sum();
    long lost = lanes.stream().mapToLong(lane -> lane.lost.get()).sum();
    return Measured.of(done, lost, seconds, all);
  }

  private static double quantile(long[] sorted, double part) {
    return sorted[(int) ((sorted.length - 1) * part)] / 1e6;
  }

  static <T> T await(Future<T> answer, long millis) throws IOException, InterruptedException {
    try {
      return answer.get(millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("no response: " + e, e);
    }
  }

  static Future<Reply> send(Coordination session, Request request) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    session.submit(request, reply::complete);
    return reply;
  }

  static void until(Deadline.Condition condition, String otherwise)
      throws IOException, InterruptedException {
    if (!Deadline.in(PATIENCE).poll(condition)) {
      throw new IOException(otherwise);
    }
  }

  @Override
  public void close() {
    lanes.forEach(lane -> lane.session.close());
  }

  private record Round(Work work, Stopwatch watch, long endNanos, CountDownLatch open) {}

  private static final class Lane {
    private final Coordination session;
    private final String path;
    private final AtomicInteger done = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final long[] nanos;
    private boolean prepared;

    Lane(Coordination session, String path, int latencies) {
      this.session = session;
      this.path = path;
      this.nanos = new long[latencies];
    }

    long[] kept() {
      return Arrays.copyOf(nanos, Math.min(done.get(), nanos.length));
    }

    /** Creates the session's znode, unless it exists. */
    boolean prepare() throws IOException, InterruptedException {
      if (!prepared) {
        Request create = new Request.Create(path, new byte[BYTES], Mode.PERSISTENT);
        Reply last = await(send(session, create), PATIENCE_MILLIS);
        prepared = last instanceof Reply.Done || last instanceof Reply.Refused;
      }
      return prepared;
    }

    /** Sends the first requests; each reply sends the next one. */
    void begin(int inFlight, Round round) {
      done.set(0);
      lost.set(0);
      for (int i = 0; i < inFlight; i++) {
        next(round);
      }
    }

    private void next(Round round) {
      long sent = round.watch().nanos();
      if (sent >= round.endNanos()) {
        round.open().countDown();
        return;
      }
      if (round.work() == Work.SYNC_READS) {
        session.submit(new Request.Sync(path), _ -> {});
      }
      Request request =
          round.work() == Work.WRITES
              ? new Request.SetData(path, new byte[BYTES], -1)
              : new Request.GetData(path);
      session.submit(
          request,
          reply -> {
            if (reply instanceof Reply.Done || reply instanceof Reply.Data) {
              int number = done.getAndIncrement();
              if (number < nanos.length) {
                nanos[number] = round.watch().nanos() - sent;
              }
            } else {
              lost.incrementAndGet();
            }
            next(round);
          });
    }
  }
}
