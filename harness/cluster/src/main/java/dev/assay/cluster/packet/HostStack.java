package dev.assay.cluster.packet;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.packet.NetworkStack.Stopped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network stack of a host that other programs use too. Its rules are in the nftables table
 * {@code assay}, match only packets from other nodes, and spare the ports of SSH.
 *
 * <p>Many kernels queue packets only for iptables, so those rules are in the chain {@code ASSAY} of
 * its table {@code mangle}. There a released packet still passes the host's firewall.
 */
public final class HostStack extends LocalStack {
  private static final Logger LOG = LoggerFactory.getLogger(HostStack.class);
  private static final String TABLE = "table ip assay";
  private static final String NO_TABLE = TABLE + "\ndelete " + TABLE + "\n";
  private static final String NO_CHAIN = "-D INPUT -j ASSAY\n-F ASSAY\n-X ASSAY\n";
  private static final String PROBES =
      "tcp dport " + PacketRules.FIRST_PROBE_PORT + "-" + PacketRules.LAST_PROBE_PORT;
  private static final Pattern COUNTED =
      Pattern.compile("ip saddr (\\S+) .*counter packets (\\d+) ");

  private volatile Set<Integer> spared = Set.of();
  private boolean table;
  private List<PacketRule> queues = List.of();
  private boolean closed;

  /** Sets the TCP ports that no fault may affect. */
  public void spare(Set<Integer> ports) {
    spared = new TreeSet<>(ports);
  }

  /** The link faults that work here. {@code lack} is why no rule can be set, or empty. */
  public static Capabilities capabilities(String lack) throws InterruptedException {
    String cuts = lack.isEmpty() ? refusal(PacketRule.Kind.RESET, PacketRule.Kind.DROP_DATA) : lack;
    String losses = cuts.isEmpty() ? refusal(PacketRule.Kind.LOSE) : cuts;
    String delays =
        !cuts.isEmpty()
            ? cuts
            : Program.isThere("iptables-restore")
                ? PacketRules.queuesLack(List.of("unshare", "-n"))
                : "it needs the program iptables-restore (package iptables)";
    return PacketRules.capabilities(cuts, losses, delays);
  }

  private static String refusal(PacketRule.Kind... kinds) throws InterruptedException {
    if (!Program.isThere("nft")) {
      return "it needs the program nft (package nftables)";
    }
    var rules = Stream.of(kinds).map(kind -> new PacketRule(kind, "198.18.0.1", 50)).toList();
    try {
      var _ = Program.run(text(rules, Set.of(22)), List.of(Program.path("nft"), "-c", "-f", "-"));
      return "";
    } catch (IOException e) {
      return "nft rejects the packet rules: "
          + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
  }

  /** The input for nft that replaces the table atomically. Its hook precedes that of mangle. */
  static String text(List<PacketRule> rules, Set<Integer> spared) {
    List<String> lines = new ArrayList<>(List.of("type filter hook input priority -160;"));
    for (int port : spared) {
      lines.addAll(List.of("tcp dport " + port + " accept", "tcp sport " + port + " accept"));
    }
    rules.forEach(rule ->
        actions(rule).forEach(each -> lines.add("ip saddr " + rule.address() + " " + each)));
    return "%s%s {\nchain input {\n%s\n}\n}\n".formatted(NO_TABLE, TABLE, String.join("\n", lines));
  }

  /** The equivalents of {@link PacketRules#of}. */
  private static List<String> actions(PacketRule rule) {
    return switch (rule.kind()) {
      case RESET -> List.of("tcp flags & rst == 0 counter reject with tcp reset");
      case DROP_ALL -> List.of(PROBES + " counter drop", "counter drop");
      case DROP_DATA ->
          List.of(
              PROBES + " tcp flags & psh == psh counter drop",
              "tcp flags & psh == psh counter drop",
              "ip protocol tcp meta length > " + PacketRules.LONGEST_EMPTY + " counter drop",
              "ip protocol != tcp counter drop");
      case LOSE -> List.of("numgen random mod 100 < " + rule.number() + " counter drop");
      case QUEUE -> List.of();
    };
  }

  @Override
  void filter(long pid, List<PacketRule> rules) throws IOException, InterruptedException {
    if (closed) {
      throw new IOException("cannot change packet rules: the run is ending on this host");
    }
    List<PacketRule> queued =
        rules.stream().filter(rule -> rule.kind() == PacketRule.Kind.QUEUE).toList();
    boolean needed = queued.size() < rules.size();
    if (needed || table) {
      nft(needed ? text(rules, spared) : NO_TABLE);
      table = needed;
    }
    if (!queued.equals(queues)) {
      mangle(queued.isEmpty() ? NO_CHAIN : chain(queued));
      queues = queued;
    }
  }

  private String chain(List<PacketRule> queued) {
    StringBuilder text = new StringBuilder(":ASSAY - [0:0]\n");
    text.append(queues.isEmpty() ? "-I INPUT -j ASSAY\n" : "");
    for (int port : spared) {
      text.append("-A ASSAY -p tcp --dport " + port + " -j RETURN\n");
      text.append("-A ASSAY -p tcp --sport " + port + " -j RETURN\n");
    }
    PacketRules.of(queued).forEach(rule -> text.append("-A ASSAY " + rule + "\n"));
    return text.toString();
  }

  private static void nft(String text) throws IOException, InterruptedException {
    var _ = Program.run(text, List.of(Program.path("nft"), "-f", "-"));
  }

  private static void mangle(String text) throws IOException, InterruptedException {
    List<String> words = List.of(Program.path("iptables-restore"), "-w", "5", "-n");
    var _ = Program.run("*mangle\n" + text + "COMMIT\n", words);
  }

  /** Removes all rules, and refuses further ones. */
  public synchronized void close() throws IOException, InterruptedException {
    try {
      filter(0, List.of());
    } finally {
      closed = true;
      release();
    }
  }

  /** Removes the rules that a killed process has left, if there are any. */
  public static void removeLeftovers() throws InterruptedException {
    try {
      nft(NO_TABLE);
      mangle(NO_CHAIN);
    } catch (IOException e) {
      LOG.debug("no rules were left: {}", e.toString());
    }
  }

  @Override
  public synchronized Stopped stopped(long pid, List<String> senders)
      throws IOException, InterruptedException {
    List<String> words = List.of(Program.path("nft"), "-n", "list " + TABLE);
    return table ? count(Program.run("", words), senders) : Stopped.NONE;
  }

  static Stopped count(String listing, List<String> senders) {
    Stopped count = Stopped.NONE;
    for (MatchResult rule : COUNTED.matcher(listing).results().toList()) {
      long packets = senders.contains(rule.group(1)) ? Long.parseLong(rule.group(2)) : 0;
      count = count.plus(new Stopped(packets, rule.group().contains(PROBES) ? 0 : packets));
    }
    return count;
  }

  @Override
  public void destroySockets(long pid, String peer) throws InterruptedException {
    StringBuilder filter = new StringBuilder("dst " + peer);
    spared.forEach(port -> filter.append(" and sport != :" + port + " and dport != :" + port));
    PacketRules.destroySockets(pid, filter.toString());
  }

  @Override
  public Set<SocketTable.Pair> connections(long pid, String peer) throws IOException {
    return super.connections(pid, peer).stream()
        .filter(pair -> !spared.contains(pair.localPort()) && !spared.contains(pair.remotePort()))
        .collect(Collectors.toSet());
  }

  /** The ARP table of a host shows nothing about its server. */
  @Override
  public List<String> neighbours(long pid) {
    return List.of();
  }
}
