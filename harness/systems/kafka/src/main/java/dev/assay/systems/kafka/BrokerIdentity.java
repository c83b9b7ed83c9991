package dev.assay.systems.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds a node among the registered brokers. A metadata response does not say which broker sent it,
 * so only the advertised addresses can tell.
 */
sealed interface BrokerIdentity {
  /** The ids of the brokers that may be this node. Only a single one identifies it. */
  List<Integer> candidates(Map<Integer, BrokerAddress> brokers) throws IOException;

  /** What the broker should advertise, for messages. */
  String expected();

  /** A node that Assay started. It has a host to itself, which has these names. */
  record Started(List<String> names) implements BrokerIdentity {
    @Override
    public List<Integer> candidates(Map<Integer, BrokerAddress> brokers) {
      return brokers.entrySet().stream()
          .filter(broker -> names.contains(broker.getValue().host()))
          .map(Map.Entry::getKey)
          .toList();
    }

    @Override
    public String expected() {
      return String.join(" or ", names);
    }
  }

  /**
   * One of the run's endpoints, {@code all}. It is the broker that it matches best. A broker that
   * is down is not listed, so an inexact match counts only if no other endpoint matches as well.
   */
  record Endpoint(BrokerAddress own, List<BrokerAddress> all) implements BrokerIdentity {
    private static final long LOOKUP_MILLIS = 1_000;

    /** From the best to the worst. */
    private enum Match {
      SAME_ADDRESS,
      /** Two addresses of this machine, such as {@code localhost} and its host name. */
      SAME_LOCAL_PORT,
      /** As with a forwarded port. */
      SAME_HOST,
      NONE
    }

    @Override
    public List<Integer> candidates(Map<Integer, BrokerAddress> brokers) throws IOException {
      List<Integer> literal =
          brokers.keySet().stream().filter(id -> own.equals(brokers.get(id))).toList();
      if (!literal.isEmpty()) {
        return literal;
      }
      // A name lookup has no timeout of its own.
      FutureTask<List<Integer>> lookup = new FutureTask<>(() -> resolved(brokers));
      Thread.ofPlatform().daemon().name("kafka-lookup").start(lookup);
      try {
        return lookup.get(LOOKUP_MILLIS, TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException("cannot resolve the brokers' host names in time", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      } finally {
        lookup.cancel(true);
      }
    }

    private List<Integer> resolved(Map<Integer, BrokerAddress> brokers) {
      Match best =
          brokers.values().stream()
              .map(broker -> match(own, broker))
              .min(Match::compareTo)
              .orElse(Match.NONE);
      return brokers.entrySet().stream()
          .filter(broker -> best != Match.NONE && match(own, broker.getValue()) == best)
          .filter(broker -> best == Match.SAME_ADDRESS || !hasRival(broker.getValue(), best))
          .map(Map.Entry::getKey)
          .toList();
    }

    private boolean hasRival(BrokerAddress broker, Match match) {
      return all.stream()
          .anyMatch(other -> !other.equals(own) && match(other, broker).compareTo(match) <= 0);
    }

    private static Match match(BrokerAddress endpoint, BrokerAddress broker) {
      List<InetAddress> ours = addresses(endpoint.host());
      List<InetAddress> theirs = addresses(broker.host());
      boolean samePort = endpoint.port() == broker.port();
      if (!Collections.disjoint(ours, theirs)) {
        return samePort ? Match.SAME_ADDRESS : Match.SAME_HOST;
      }
      return samePort
              && ours.stream().anyMatch(Endpoint::isLocal)
              && theirs.stream().anyMatch(Endpoint::isLocal)
          ? Match.SAME_LOCAL_PORT
          : Match.NONE;
    }

    private static List<InetAddress> addresses(String host) {
      try {
        return List.of(InetAddress.getAllByName(host));
      } catch (UnknownHostException _) {
        return List.of();
      }
    }

    private static boolean isLocal(InetAddress address) {
      try {
        return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
      } catch (SocketException _) {
        return false;
      }
    }

    @Override
    public String expected() {
      return own.toString();
    }
  }
}
