package dev.assay.virtual.net;

import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Timing;
import dev.assay.core.spi.Driver;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The hosts of a run, and the links between them. */
public final class Network {
  /** The bytes that all sockets and links together may hold. */
  public static final long MOST_BYTES = 512L << 20;

  final Driver driver;

  /** The bound Unix sockets, by their files or by their hosts and abstract names. */
  final Map<Object, UnixSocket> unixSockets = new HashMap<>();

  private Seed seed;
  private final Map<Integer, NetHost> hosts = new TreeMap<>();
  private final Map<Link, Wire> wires = new LinkedHashMap<>();
  private ToLongFunction<Link> lags = _ -> 0;
  private Function<Link, Timing.Micros> latencies = _ -> Timing.USUAL.latency();
  private long bytes;
  Sender sender = (_, _, _) -> Wire.UNSEEN;

  /** Sees the data that enters a link between two hosts. */
  public interface Sender {
    /** Returns what to run when the receiver reads the data. */
    Runnable sends(Link link, byte[] bytes, boolean datagram);
  }

  public Network(Driver driver, Seed seed) {
    this.driver = driver;
    this.seed = seed;
  }

  public NetHost add(String name, int ip) {
    NetHost host = new NetHost(this, name, ip);
    hosts.put(ip, host);
    return host;
  }

  @Nullable NetHost host(int ip) {
    return hosts.get(ip);
  }

  /** Each link has its own random numbers, so that traffic on one does not change another's. */
  public Wire wire(Link link) {
    return wires.computeIfAbsent(
        link, _ -> new Wire(this, link, seed.fork(link.from()).fork(link.to())));
  }

  /** Draws all further choices from another seed. */
  public void reseed(Seed other) {
    seed = other;
    wires.forEach((link, wire) -> wire.reseed(other.fork(link.from()).fork(link.to())));
  }

  /** Sets the latency of the links that pass a test. The others have the usual one. */
  public void latency(Predicate<Link> links, Timing.Micros range) {
    latencies = link -> links.test(link) ? range : Timing.USUAL.latency();
  }

  Timing.Micros latency(Link link) {
    return latencies.apply(link);
  }

  /** Adds latency to the links that pass a test, in place of what was added before. */
  public void lag(Predicate<Link> links, long nanos) {
    lags = link -> links.test(link) ? nanos : 0;
  }

  void retransmit() {
    wires.values().forEach(Wire::retransmit);
  }

  List<StreamSocket> connections() {
    return wires.values().stream().flatMap(wire -> wire.connections.stream()).toList();
  }

  public void onSend(Sender other) {
    sender = other;
  }

  long lag(Link link) {
    return lags.applyAsLong(link);
  }

  /** The links that have been used or named so far. */
  public Set<Link> links() {
    return Collections.unmodifiableSet(wires.keySet());
  }

  /** Counts bytes that are kept, or with a negative number, freed. */
  void account(long more) {
    bytes += more;
  }

  public boolean isOverfull() {
    return bytes > MOST_BYTES;
  }
}
