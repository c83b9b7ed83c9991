package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Probe;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/** Probes links concurrently over the harness's own connections. */
record LinkProbes(LinkProxy proxy) {
  private static final int CONTROLS = 6;

  /**
   * A probe of one link through one port, with {@code padding} extra bytes per token. With {@code
   * answer} it tests the reply on the route: clients open the connections, so the links to them
   * carry only replies.
   */
  record Trial(Link link, Route route, boolean answer, Duration limit, int padding) {
    Trial padded(int bytes) {
      return new Trial(link, route, answer, limit, bytes);
    }
  }

  /** A trial's latency; -1 if nothing arrived. */
  record Result(Trial trial, long nanos) implements EvidenceText.Timed {
    @Override
    public Link link() {
      return trial.link();
    }

    @Override
    public String name() {
      return EvidenceText.Timed.super.name() + " " + trial.route().port();
    }
  }

  /**
   * The outcome of sending {@code tokens} tokens in sequence: whether one was {@code late} enough
   * to have been retransmitted, and whether the connection was {@code reset}.
   */
  record Watch(int tokens, boolean late, boolean reset) {
    boolean lost() {
      return late || reset;
    }
  }

  /** One trial for each port of each of these links. */
  List<Trial> of(Collection<Link> links, Duration limit) {
    List<Trial> found = new ArrayList<>();
    for (Link link : links) {
      Duration extended = limit.plusNanos(proxy.gate(link).mostHoldNanos());
      Link back = new Link(link.to(), link.from());
      for (Route route : proxy.routes()) {
        if (route.link().equals(link)) {
          found.add(new Trial(link, route, false, extended, 0));
        }
      }
      if (found.stream().noneMatch(trial -> trial.link().equals(link))) {
        proxy.routes().stream()
            .filter(route -> route.link().equals(back))
            .forEach(route -> found.add(new Trial(link, route, true, extended, 0)));
      }
    }
    return found;
  }

  /** Control trials on a few other links that are neither cut nor lossy. */
  List<Trial> controls(Collection<Link> links, Duration limit) {
    List<Link> open =
        proxy.routes().stream()
            .map(Route::link)
            .distinct()
            .filter(link ->
                !links.contains(link) && proxy.gate(link).open() && !proxy.gate(link).lossy())
            .limit(CONTROLS)
            .toList();
    return of(open, limit);
  }

  /** Runs all trials concurrently, {@code rounds} times each; the shortest time counts. */
  List<Result> tryAll(List<Trial> trials, int rounds) throws IOException, InterruptedException {
    return Parallel.map(trials, trial -> attempt(trial, rounds));
  }

  /**
   * Repeats each trial until it was below its bound once or time runs out, since a busy machine is
   * late at times. Returns the shortest result of each.
   */
  List<Result> tryUntilBelow(
      List<Trial> trials, int rounds, ToLongFunction<Trial> nanos, Duration limit)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(limit);
    return Parallel.map(
        trials,
        trial -> {
          Result best = attempt(trial, rounds);
          while (!below(List.of(best), nanos) && !deadline.passed()) {
            best = shorter(best, attempt(trial, rounds));
          }
          return best;
        });
  }

  private static Result shorter(Result one, Result other) {
    boolean keep = !other.arrived() || (one.arrived() && one.nanos() <= other.nanos());
    return keep ? one : other;
  }

  /**
   * Sends up to {@code most} tokens, until one is late, the connection ends or the deadline passes.
   * Does not wait for a late token, which never arrives if the connection has ended.
   */
  Watch watch(Trial trial, Duration late, int most, Deadline deadline) throws InterruptedException {
    int tokens = 0;
    try (Probe probe = proxy.probe(trial.route())) {
      while (tokens < most && !deadline.passed()) {
        tokens++;
        if (send(probe, trial, late) < 0) {
          boolean ended = probe.ended();
          return new Watch(tokens, !ended, ended);
        }
      }
    } catch (IOException _) {
      return new Watch(tokens, false, true);
    }
    return new Watch(tokens, false, false);
  }

  private static long send(Probe probe, Trial trial, Duration limit) throws InterruptedException {
    return trial.answer() ? probe.roundTrip(limit) : probe.send(limit);
  }

  private Result attempt(Trial trial, int rounds) throws InterruptedException {
    long best = -1;
    try (Probe probe = proxy.probe(trial.route())) {
      probe.pad(trial.padding());
      for (int round = 0; round < rounds; round++) {
        long nanos = send(probe, trial, trial.limit());
        if (nanos < 0) {
          return new Result(trial, -1);
        }
        best = best < 0 ? nanos : Math.min(best, nanos);
      }
    } catch (IOException _) {
      return new Result(trial, -1);
    }
    return new Result(trial, best);
  }

  /** Returns probes that have reached their far end. The caller must close them. */
  List<Probe> connect(List<Trial> trials) throws InterruptedException {
    List<Probe> probes = new ArrayList<>();
    for (Route route : trials.stream().map(Trial::route).distinct().toList()) {
      try {
        Probe probe = proxy.probe(route);
        if (probe.send(trials.getFirst().limit()) >= 0) {
          probes.add(probe);
        } else {
          probe.close();
        }
      } catch (IOException _) {
        // The cluster is closing; the proof just has fewer probes.
      }
    }
    return probes;
  }

  static boolean below(Collection<Result> results, ToLongFunction<Trial> nanos) {
    return results.stream()
        .allMatch(result -> result.arrived() && result.nanos() < nanos.applyAsLong(result.trial()));
  }

  /** The longest delay that faults add to a trial; a reply crosses two links. */
  long mostDelayNanos(Trial trial) {
    Link link = trial.link();
    return proxy.gate(link).mostDelayNanos()
        + (trial.answer() ? proxy.gate(new Link(link.to(), link.from())).mostDelayNanos() : 0);
  }
}
