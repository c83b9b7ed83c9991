package dev.assay.cluster.packet;

import dev.assay.cluster.linux.SocketGroup;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.packet.NetworkStack.Counted;
import dev.assay.cluster.packet.NetworkStack.Stopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of the nftables table on a host. The chain {@code input} selects the node's packets,
 * {@code node} refuses those of machines outside the run, and {@code faults} breaks links. No rule
 * uses connection tracking, which would turn it on for all programs of the host.
 *
 * @param groups the cgroups of the node's sockets and of the probes
 * @param narrow whether {@code groups} has all of them; if not, faults affect every program
 */
record HostRules(HostStack.Access access, List<SocketGroup> groups, boolean narrow) {
  static final String NAME = "inet assay";

  /** The input for nft that deletes the table if it exists. */
  static final String NO_TABLE = "table %1$s\ndelete table %1$s\n".formatted(NAME);

  /** The low byte of the mark of a packet that iptables must queue. Firewalls use higher bits. */
  static final String QUEUE_MARK = "0xa5";

  private static final String MARK = "meta mark set meta mark & 0xffffff00 | " + QUEUE_MARK;
  private static final String SYN = "tcp flags & (syn | ack) == syn";
  private static final String CONNECTION = "ip saddr . tcp sport . tcp dport";
  private static final String PROBES =
      "tcp dport " + PacketRules.FIRST_PROBE_PORT + "-" + PacketRules.LAST_PROBE_PORT;
  private static final Pattern COUNTED =
      Pattern.compile("ip saddr (\\S+) .*counter packets (\\d+) ");

  private static final Pattern DATA =
      Pattern.compile(
          "ip saddr (\\S+) tcp sport (\\d+) tcp dport (\\d+) tcp flags (?:& )?(?:psh|0x8)\\b"
              + ".*counter packets (\\d+) ");

  /**
   * The input for nft that replaces all rules atomically, and keeps the contents of the sets. A
   * reset of an address in {@code resets} affects only the connections listed there.
   */
  String text(List<PacketRule> rules, Map<String, Set<SocketTable.Pair>> resets) {
    List<String> faults = new ArrayList<>();
    for (PacketRule rule : rules) {
      actions(rule, resets).forEach(each -> faults.add("ip saddr " + rule.address() + " " + each));
    }
    String sets = set("opening", "ipv4") + set("asked_ip", "ipv4") + set("asked_ip6", "ipv6");
    return "table %1$s\nflush table %1$s\ntable %1$s {\n".formatted(NAME)
        + (groups.isEmpty() ? "" : sets + chain("output", output()))
        + chain("faults", faults)
        + chain("node", node())
        + chain("input", input())
        + "}\n";
  }

  private static String set(String name, String family) {
    return ("set %s { type %s_addr . inet_service . inet_service; size 65535;"
            + " flags dynamic, timeout; timeout 2m; }\n")
        .formatted(name, family);
  }

  private static String chain(String name, List<String> lines) {
    return "chain %s {\n%s\n}\n".formatted(name, String.join("\n", lines));
  }

  /** Its hook precedes that of iptables' table mangle. */
  private List<String> input() {
    List<String> lines =
        new ArrayList<>(List.of("type filter hook input priority -160;", "iif lo accept"));
    for (int port : access.sshPorts()) {
      lines.addAll(List.of("tcp dport " + port + " accept", "tcp sport " + port + " accept"));
    }
    groups.forEach(group -> lines.add(group.match() + " goto node"));
    if (narrow) {
      // A socket has no cgroup until its handshake is complete, and the last step may carry data.
      lines.add(CONNECTION + " @opening goto faults");
    } else {
      for (int port : access.ports()) {
        lines.add("ip daddr %s tcp dport %d goto node".formatted(access.address(), port));
      }
      lines.add("goto faults");
    }
    return lines;
  }

  private List<String> node() {
    List<String> lines = new ArrayList<>();
    if (narrow) {
      admitted("ip").forEach(from -> lines.add(from + SYN + remember("opening", CONNECTION)));
    }
    for (String family : List.of("ip", "ip6")) {
      admitted(family).forEach(from -> lines.add(from + "goto faults"));
      if (!groups.isEmpty()) {
        lines.add("%1$s saddr . udp sport . udp dport @asked_%1$s accept".formatted(family));
      }
    }
    lines.addAll(List.of(SYN + " reject with tcp reset", "meta l4proto udp drop"));
    return lines;
  }

  /** The match for the admitted addresses of a family, if there are any. */
  private Stream<String> admitted(String family) {
    String all =
        access.admitted().stream()
            .filter(address -> address.contains(":") == family.equals("ip6"))
            .collect(Collectors.joining(", "));
    return all.isEmpty() ? Stream.empty() : Stream.of(family + " saddr { " + all + " } ");
  }

  /** Records where the node sends datagrams, so that a name server's answers are admitted. */
  private List<String> output() {
    List<String> lines = new ArrayList<>(List.of("type filter hook output priority -160;"));
    for (String family : List.of("ip", "ip6")) {
      String update = remember("asked_" + family, family + " daddr . udp dport . udp sport");
      groups.forEach(group -> lines.add("meta l4proto udp " + group.match() + update));
    }
    return lines;
  }

  private static String remember(String set, String key) {
    return " update @" + set + " { " + key + " }";
  }

  /** The equivalents of {@link PacketRules#of}. */
  private static List<String> actions(PacketRule rule, Map<String, Set<SocketTable.Pair>> resets) {
    return switch (rule.kind()) {
      case RESET -> {
        Set<SocketTable.Pair> only = resets.get(rule.address());
        yield (only == null ? Stream.of("") : only.stream().map(HostRules::ports))
            .map(ports -> ports + "tcp flags & rst == 0 counter reject with tcp reset")
            .toList();
      }
      case DROP_ALL -> List.of(PROBES + " counter drop", "counter drop");
      case DROP_DATA ->
          List.of(
              PROBES + " tcp flags & psh == psh counter drop",
              "tcp flags & psh == psh counter drop",
              "ip protocol tcp meta length > " + PacketRules.LONGEST_EMPTY + " counter drop",
              "ip protocol != tcp counter drop");
      case LOSE -> List.of("numgen random mod 100 < " + rule.number() + " counter drop");
      case QUEUE -> List.of(MARK);
      case QUEUE_TESTS -> List.of("udp dport " + PacketRules.HOLD_PORT + " " + MARK + " accept");
      // The chain input has accepted these packets.
      case PASS_LOOPBACK -> List.of();
      case COUNT_CONNECTION -> List.of(ports(rule.connection()) + "tcp flags & psh == psh counter");
      case DROP_CONNECTION ->
          List.of(
              ports(rule.connection()) + "tcp flags & psh == psh counter drop",
              ports(rule.connection()) + "drop");
    };
  }

  private static String ports(SocketTable.Pair pair) {
    return "tcp sport " + pair.remotePort() + " tcp dport " + pair.localPort() + " ";
  }

  /** The equivalent of {@link PacketRules#dataPackets}. */
  static List<Counted> dataPackets(String listing, String sender) {
    return DATA.matcher(listing)
        .results()
        .filter(rule -> rule.group(1).equals(sender))
        .map(rule -> Counted.parse(rule.group(2), rule.group(3), rule.group(4)))
        .toList();
  }

  /** Adds up the counters for these senders in a listing of the chain {@code faults}. */
  static Stopped count(String listing, List<String> senders) {
    Stopped count = Stopped.NONE;
    for (MatchResult rule : COUNTED.matcher(listing).results().toList()) {
      boolean own = senders.contains(rule.group(1)) && !DATA.matcher(rule.group()).find();
      long packets = own ? Long.parseLong(rule.group(2)) : 0;
      count = count.plus(new Stopped(packets, rule.group().contains(PROBES) ? 0 : packets));
    }
    return count;
  }
}
