package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.PacketLoss;
import dev.assay.cluster.proxy.Probe;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Probes each port of the proxy's links concurrently, over the harness's own connections. */
record ProxyProbes(LinkProxy proxy) {
  /** How long a series looks for a loss. */
  private static final Duration LOSSY_LIMIT = Duration.ofSeconds(5);

  /** How long a series may take on a link that has no loss, but perhaps a delay. */
  private static final Duration CALM_LIMIT = Duration.ofSeconds(30);

  /**
   * A probe of one link through one port. On the opposite route it tests the reply: clients open
   * the connections, so the links to them carry only replies.
   */
  private record Trial(Link link, Route route) {
    boolean isReply() {
      return !route.link().equals(link);
    }

    long send(Probe probe, Duration limit) throws InterruptedException {
      return isReply() ? probe.roundTrip(limit) : probe.send(limit);
    }
  }

  private List<Trial> trials(List<Link> links) {
    List<Trial> trials = new ArrayList<>();
    for (Link link : links) {
      boolean direct = proxy.routes().stream().anyMatch(route -> route.link().equals(link));
      proxy.routes().stream()
          .filter(route -> link.equals(direct ? route.link() : route.back()))
          .forEach(route -> trials.add(new Trial(link, route)));
    }
    return trials;
  }

  /** The shortest time of {@code rounds} tokens with {@code bytes} of padding. All must arrive. */
  List<LinkProbe> time(List<Link> links, int bytes, int rounds, Duration limit)
      throws IOException, InterruptedException {
    return Parallel.map(
        trials(links),
        trial -> {
          long slack = mostDelayNanos(trial);
          long nanos = shortest(trial, bytes, rounds, extended(trial, limit));
          return new LinkProbe(trial.link(), trial.route().port(), nanos >= 0, nanos, slack);
        });
  }

  private Duration extended(Trial trial, Duration limit) {
    return limit.plusNanos(proxy.gate(trial.link()).mostHoldNanos());
  }

  private long shortest(Trial trial, int bytes, int rounds, Duration limit)
      throws InterruptedException {
    try (Probe probe = proxy.probe(trial.route())) {
      probe.pad(bytes);
      long best = Long.MAX_VALUE;
      for (int round = 0; round < rounds && best >= 0; round++) {
        best = Math.min(best, trial.send(probe, limit));
      }
      return best;
    } catch (IOException _) {
      return -1;
    }
  }

  /** The longest delay that faults add to a trial; a reply crosses two links. */
  private long mostDelayNanos(Trial trial) {
    return proxy.gate(trial.link()).mostDelayNanos()
        + (trial.isReply() ? proxy.gate(trial.route().link()).mostDelayNanos() : 0);
  }

  /**
   * Sends up to {@code most} tokens in sequence, until one is lost: it is as late as a
   * retransmission, or the connection is reset.
   */
  List<LinkProbe.Series> untilLost(List<Link> links, int most)
      throws IOException, InterruptedException {
    return Parallel.map(trials(links), trial -> untilLost(trial, most));
  }

  private LinkProbe.Series untilLost(Trial trial, int most) throws InterruptedException {
    boolean lossy = most == FaultyLinks.UNTIL_LOST;
    Deadline deadline = Deadline.in(lossy ? LOSSY_LIMIT : CALM_LIMIT);
    Duration late = Duration.ofNanos(PacketLoss.TIMEOUT_NANOS + mostDelayNanos(trial));
    int sent = 0;
    boolean lost = false;
    try (Probe probe = proxy.probe(trial.route())) {
      for (; sent < most && !lost && !deadline.passed(); sent++) {
        lost = trial.send(probe, late) < 0;
      }
    } catch (IOException _) {
      lost = true;
    }
    // A series that is not finished in time does not show that the link is healthy.
    lost |= !lossy && sent < most;
    return new LinkProbe.Series(trial.link(), Math.max(1, sent), lost ? 1 : 0, false);
  }

  /** Returns probes that have reached their far end. The caller must close them. */
  List<Probe> connect(List<Link> links, Duration limit) throws InterruptedException {
    List<Probe> probes = new ArrayList<>();
    List<Trial> trials = trials(links);
    for (Route route : trials.stream().map(Trial::route).distinct().toList()) {
      try {
        Probe probe = proxy.probe(route);
        if (probe.send(extended(trials.getFirst(), limit)) >= 0) {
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
}
