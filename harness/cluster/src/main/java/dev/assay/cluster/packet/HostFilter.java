package dev.assay.cluster.packet;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.SocketGroup;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the packet filter of a host can do, found by trying it.
 *
 * @param lack why no rule can be set, or empty
 * @param group the cgroup of this process and its children, if rules can match its sockets
 */
public record HostFilter(String lack, Optional<SocketGroup> group, Capabilities capabilities) {
  static final String NO_CHAIN = "-D INPUT -j ASSAY\n-F ASSAY\n-X ASSAY\n";

  private static final Logger LOG = LoggerFactory.getLogger(HostFilter.class);
  private static final int DATAGRAM_MILLIS = 5_000;
  private static final String PEER = "198.18.0.1";
  private static final HostStack.Access EXAMPLE =
      new HostStack.Access("198.18.0.2", Set.of(1), Set.of(PEER), Set.of(22));

  /** Also moves this process into its group. {@code noRoot} is why it lacks root, or empty. */
  public static HostFilter open(String noRoot) throws InterruptedException {
    String cuts =
        noRoot.isEmpty() ? refusal(PacketRule.Kind.RESET, PacketRule.Kind.DROP_DATA) : noRoot;
    if (!cuts.isEmpty()) {
      return new HostFilter(cuts, Optional.empty(), PacketRules.capabilities(cuts, cuts, cuts));
    }
    String delays =
        Program.isThere("iptables-restore")
            ? PacketRules.queuesLack(List.of("unshare", "-n"))
            : "it needs the program iptables-restore (package iptables)";
    return new HostFilter(
        "", joinGroup(), PacketRules.capabilities("", refusal(PacketRule.Kind.LOSE), delays));
  }

  private static String refusal(PacketRule.Kind... kinds) throws InterruptedException {
    if (!Program.isThere("nft")) {
      return "it needs the program nft (package nftables)";
    }
    var rules = Stream.of(kinds).map(kind -> new PacketRule(kind, PEER, 50)).toList();
    try {
      check(new HostRules(EXAMPLE, List.of(), false).text(rules, Map.of()));
      return "";
    } catch (IOException e) {
      return "nft rejects the packet rules: "
          + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
  }

  private static Optional<SocketGroup> joinGroup() throws InterruptedException {
    try {
      SocketGroup group = SocketGroup.forThisProcess();
      boolean works = false;
      try {
        group.join();
        check(new HostRules(EXAMPLE, List.of(group), true).text(List.of(), Map.of()));
        works = matches(group);
      } finally {
        if (!works) {
          group.remove();
        }
      }
      return works ? Optional.of(group) : Optional.empty();
    } catch (IOException e) {
      LOG.debug("rules cannot match sockets by cgroup: {}", e.toString());
      return Optional.empty();
    }
  }

  /** A kernel may accept the rule and yet not match, so this sends a datagram through it. */
  private static boolean matches(SocketGroup group) throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    try (DatagramSocket socket = new DatagramSocket(0, loopback)) {
      nft(
          "table %s {\nchain trial {\ntype filter hook input priority -160;\n%s counter\n}\n}\n"
              .formatted(HostRules.NAME, group.match()));
      DatagramPacket packet = new DatagramPacket(new byte[1], 1, loopback, socket.getLocalPort());
      socket.setSoTimeout(DATAGRAM_MILLIS);
      socket.send(packet);
      socket.receive(packet);
      return list("trial").contains("counter packets 1 ");
    } finally {
      nft(HostRules.NO_TABLE);
    }
  }

  /** What a run cannot protect on this host, or empty. */
  public String warning() {
    if (!lack.isEmpty()) {
      return ("any machine that reaches this host can connect to the node, because Assay cannot set"
              + " a packet filter (%s); a run needs ASSAY_OPEN_PORTS=1, and a firewall or a"
              + " private network")
          .formatted(lack);
    }
    return group.isPresent()
        ? ""
        : "its packet filter cannot match sockets by cgroup (use cgroup v2 and a recent kernel and"
            + " nft), so "
            + HostStack.BROAD;
  }

  private static void check(String text) throws IOException, InterruptedException {
    var _ = Program.run(text, List.of(Program.path("nft"), "-c", "-f", "-"));
  }

  static void nft(String text) throws IOException, InterruptedException {
    var _ = Program.run(text, List.of(Program.path("nft"), "-f", "-"));
  }

  static String list(String chain) throws IOException, InterruptedException {
    return Program.run("", List.of(Program.path("nft"), "-n", "list chain", HostRules.NAME, chain));
  }

  static void mangle(String text) throws IOException, InterruptedException {
    List<String> words = List.of(Program.path("iptables-restore"), "-w", "5", "-n");
    var _ = Program.run("*mangle\n" + text + "COMMIT\n", words);
  }

  /** Removes the rules and the cgroup that a killed process has left, if there are any. */
  public static void removeLeftovers() throws InterruptedException {
    try {
      nft(HostRules.NO_TABLE);
      mangle(NO_CHAIN);
    } catch (IOException e) {
      LOG.debug("no rules were left: {}", e.toString());
    }
    try {
      SocketGroup.forThisProcess().remove();
    } catch (IOException e) {
      LOG.debug("no cgroup was removed: {}", e.toString());
    }
  }
}
