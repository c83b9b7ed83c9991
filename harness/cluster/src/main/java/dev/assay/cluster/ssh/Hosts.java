package dev.assay.cluster.ssh;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.disk.WipeAndRollbackFaults;
import dev.assay.cluster.packet.LinkEnd;
import dev.assay.cluster.packet.PacketRules;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.ErrorText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** This process's connections to hosts. A lost one is opened again for the next run. */
public final class Hosts {
  private static final Map<Host, HostConnection> OPEN = new ConcurrentHashMap<>();

  private Hosts() {}

  /** What {@code doctor} found on a host. {@code problem} is why it is unusable, or empty. */
  public record Checked(
      String name, String address, String problem, String warning, Capabilities capabilities) {}

  /**
   * Connects to the hosts, and returns the faults that work on all of them.
   *
   * @throws EnvironmentException with one line that names a host and its problem
   */
  public static Capabilities capabilities(List<Host> hosts)
      throws IOException, InterruptedException {
    Map<ActionKind, String> lacking = new TreeMap<>();
    List<HostConnection> connected = connect(hosts);
    for (HostConnection each : connected) {
      each.facts
          .capabilities()
          .lacking()
          .forEach((kind, why) ->
              lacking.putIfAbsent(kind, "on host " + each.host().name() + " " + why));
    }
    lacking.put(ActionKind.MEMBERSHIP, "it is not supported with --hosts");
    Stream.concat(WipeAndRollbackFaults.KINDS.stream(), ClientFaults.KINDS.stream())
        .forEach(kind -> lacking.put(kind, "it is not supported with --hosts"));
    return connected.getFirst().facts.capabilities().without(lacking);
  }

  static synchronized List<HostConnection> connect(List<Host> hosts)
      throws IOException, InterruptedException {
    OPEN.values().removeIf(each -> each.channel.closed().isDone());
    Map<Host, HostSurvey> added = new ConcurrentHashMap<>();
    try {
      // No copy starts before every host has answered, so that a mistake is reported at once.
      Parallel.each(
          hosts.stream().filter(host -> !OPEN.containsKey(host)).toList(),
          host -> added.put(host, HostSurvey.of(host)));
      requireDistinct(
          hosts.stream()
              .map(host -> Objects.requireNonNullElseGet(added.get(host), () -> open(host).survey))
              .toList());
      if (!added.isEmpty()) {
        HostConnection.AgentFiles files = HostConnection.AgentFiles.find();
        Parallel.each(
            added.values(), each -> OPEN.put(each.host(), new HostConnection(each, files)));
      }
    } finally {
      added.keySet().removeAll(OPEN.keySet());
      added.values().forEach(unused -> unused.master().close());
    }
    return hosts.stream().map(Hosts::open).toList();
  }

  private static HostConnection open(Host host) {
    return Objects.requireNonNull(OPEN.get(host));
  }

  private static void requireDistinct(List<HostSurvey> surveys) throws IOException {
    Map<String, Host> byAddress = new TreeMap<>();
    for (HostSurvey each : surveys) {
      Host other = byAddress.put(each.address(), each.host());
      if (other != null) {
        throw each.host()
            .problem("its address %s is also used by %s".formatted(each.address(), other.name()));
      }
    }
  }

  /** Throws if a host's disk is full after a run, since no verdict may blame its node for that. */
  public static void requireWritable(List<Host> hosts) throws IOException {
    for (Host host : hosts) {
      String why;
      try {
        why = open(host).agent.unwritable();
      } catch (IOException lost) {
        // The history reports a connection that was lost during the run.
        continue;
      }
      if (!why.isEmpty()) {
        throw host.problem(why);
      }
    }
  }

  /**
   * Deletes the last run's files on the hosts, after fetching its {@code data} if asked to. Returns
   * a line for each host on which they stay.
   */
  public static List<String> collect(List<Host> hosts, boolean data)
      throws IOException, InterruptedException {
    Set<String> left = new ConcurrentSkipListSet<>();
    Parallel.each(
        hosts.stream().map(Hosts::open).toList(),
        each -> {
          try {
            each.agent.collect(data);
          } catch (IOException e) {
            Path runs = each.survey.directory().resolve(Agent.RUNS);
            left.add(
                "cannot collect files from host %s: %s; they stay in %s until the next run there"
                    .formatted(each.host().name(), e.getMessage(), runs));
          }
        });
    return List.copyOf(left);
  }

  /** Checks each host, its port forwarding, and the links between those that work. */
  public static synchronized List<Checked> check(List<Host> hosts)
      throws IOException, InterruptedException {
    HostConnection.AgentFiles files = HostConnection.AgentFiles.find();
    Map<Host, String> problems = new ConcurrentHashMap<>();
    Parallel.each(
        hosts,
        host -> {
          try {
            HostConnection opened = new HostConnection(HostSurvey.of(host), files);
            new Tunnel(opened, PacketRules.FIRST_PROBE_PORT).close();
            OPEN.put(host, opened);
          } catch (EnvironmentException e) {
            problems.put(host, ErrorText.message(e));
          }
        });
    List<HostConnection> usable =
        hosts.stream().filter(OPEN::containsKey).map(Hosts::open).toList();
    unreachable(usable).forEach((host, why) -> problems.put(host, "" + why.getMessage()));
    return hosts.stream().map(host -> checked(host, problems.getOrDefault(host, ""))).toList();
  }

  private static Checked checked(Host host, String problem) {
    HostConnection opened = OPEN.get(host);
    Capabilities none = Capabilities.of(Set.of(ActionKind.values()), "the host is unusable");
    return opened == null
        ? new Checked(host.name(), host.address(), problem, "", none)
        : new Checked(
            host.name(),
            opened.survey.address(),
            problem,
            opened.facts.warning(),
            opened.facts.capabilities());
  }

  /** The hosts that another one's probes do not reach, each with its problem. */
  static Map<Host, EnvironmentException> unreachable(List<HostConnection> hosts)
      throws IOException, InterruptedException {
    Map<Host, EnvironmentException> problems = new ConcurrentHashMap<>();
    Parallel.each(
        hosts,
        to -> {
          for (HostConnection from : hosts) {
            if (!from.equals(to) && !end(from).reaches(end(to))) {
              String why =
                  ("host %s cannot reach it at %s: open ports 61000-61199 in the firewall, or"
                          + " give another address with --hosts %s=ADDRESS")
                      .formatted(from.host().name(), to.survey.address(), to.host().name());
              problems.put(to.host(), to.host().problem(why));
              return;
            }
          }
        });
    return problems;
  }

  private static LinkEnd end(HostConnection host) {
    return new LinkEnd(host.stack, host.pid, host.survey.address());
  }
}
