package dev.assay.cluster.bounds;

import dev.assay.cluster.fault.FaultyNode;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.run.HelperMark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns the machine's processes, zombies included, to tenants, with one listing of {@code /proc}
 * per pass. A process belongs to the tenant of its cgroup, its environment's marks, its session or
 * its parent, and keeps that tenant. Used by one thread.
 */
final class Census {
  /** Until a new process has exec'd its program, it shows the environment of its parent. */
  private static final int LOOKS = 3;

  private final List<WatchedNode> nodes;

  /** How often each process of no tenant was examined. After {@link #LOOKS} it is skipped. */
  private final Map<Long, Integer> strangers = new HashMap<>();

  private Map<Long, Member> members = new HashMap<>();

  /** The sessions that members lead or have led. */
  private final Map<Long, Member> sessions = new HashMap<>();

  /** A tenant's process. {@code ofServer} is false for that of a hook or a client program. */
  record Member(ProcessState process, Tenant tenant, boolean ofServer) {
    private Member passedTo(ProcessState other) {
      return new Member(other, tenant, ofServer);
    }
  }

  /** The processes that exist now belong to no tenant. */
  Census(List<WatchedNode> nodes) {
    this.nodes = nodes;
    ProcessTable.pids().forEach(pid -> strangers.put(pid, LOOKS));
  }

  Map<Tenant, List<Member>> take() {
    Map<Long, WatchedNode> servers = servers();
    Set<Long> pids = new HashSet<>(ProcessTable.pids());
    strangers.keySet().retainAll(pids);
    strangers.keySet().removeAll(servers.keySet());
    Deque<Member> found = new ArrayDeque<>();
    List<ProcessState> others = new ArrayList<>();
    for (long pid : pids) {
      if (strangers.getOrDefault(pid, 0) < LOOKS) {
        ProcessTable.find(pid)
            .ifPresent(process ->
                identify(process, servers).ifPresentOrElse(found::add, () -> others.add(process)));
      }
    }
    members = withRelatives(found, others);
    others.forEach(process -> strangers.merge(process.pid(), 1, Integer::sum));
    strangers.keySet().removeAll(members.keySet());
    Map<Tenant, List<Member>> tenants = new LinkedHashMap<>();
    Set<Long> inUse = new HashSet<>();
    for (Member member : members.values()) {
      tenants.computeIfAbsent(member.tenant, _ -> new ArrayList<>()).add(member);
      inUse.add(member.process.session());
    }
    sessions.keySet().retainAll(inUse);
    return tenants;
  }

  /** Whether the process's group can hold no process of another tenant, or of none. */
  boolean hasOwnGroup(Member member) {
    Member leader = sessions.get(member.process.session());
    return leader != null && leader.tenant.equals(member.tenant) && member.process.group() > 1;
  }

  /** The pids that are known to be a server's without a look at them. */
  private Map<Long, WatchedNode> servers() {
    Map<Long, WatchedNode> servers = new HashMap<>();
    for (WatchedNode node : nodes) {
      node.ceiling().ifPresent(group -> group.members().forEach(pid -> servers.put(pid, node)));
      node.local()
          .flatMap(local -> local.server().running().map(FaultyNode.Life::pid))
          .ifPresent(pid -> servers.put(pid, node));
    }
    return servers;
  }

  private Optional<Member> identify(ProcessState process, Map<Long, WatchedNode> servers) {
    Member known = members.get(process.pid());
    if (known != null && known.process.startTicks() == process.startTicks()) {
      return Optional.of(known.passedTo(process));
    }
    // The kernel reuses a pid only when no session has that id any more.
    sessions.remove(process.pid());
    return Optional.ofNullable(servers.get(process.pid()))
        .map(node -> new Member(process, Tenant.of(node), true))
        .or(() ->
            Optional.ofNullable(sessions.get(process.session())).map(it -> it.passedTo(process)))
        .or(() -> process.dead() ? Optional.empty() : marked(process));
  }

  private Optional<Member> marked(ProcessState process) {
    List<String> environment = ProcessTable.environment(process.pid());
    Optional<HelperMark> helper = HelperMark.in(environment);
    for (WatchedNode node : nodes) {
      Set<String> marks = node.local().map(WatchedNode.Local::marks).orElse(Set.of());
      if (!marks.isEmpty() && environment.containsAll(marks)) {
        return Optional.of(new Member(process, Tenant.of(node), true));
      }
      if (helper.isPresent() && node.addresses().contains(helper.get().address())) {
        return Optional.of(new Member(process, new Tenant(node, helper.get().program()), false));
      }
    }
    return Optional.empty();
  }

  /** Adds the children of members, and the processes in the sessions that members lead. */
  private Map<Long, Member> withRelatives(Deque<Member> found, List<ProcessState> others) {
    Map<Long, List<ProcessState>> relatives = new HashMap<>();
    for (ProcessState other : others) {
      relatives.computeIfAbsent(other.parent(), _ -> new ArrayList<>()).add(other);
      relatives.computeIfAbsent(other.session(), _ -> new ArrayList<>()).add(other);
    }
    Map<Long, Member> all = new HashMap<>();
    for (Member member = found.poll(); member != null; member = found.poll()) {
      long pid = member.process.pid();
      if (all.putIfAbsent(pid, member) == null) {
        if (member.process.session() == pid) {
          sessions.put(pid, member);
        }
        relatives.getOrDefault(pid, List.of()).stream().map(member::passedTo).forEach(found::add);
      }
    }
    return all;
  }
}
