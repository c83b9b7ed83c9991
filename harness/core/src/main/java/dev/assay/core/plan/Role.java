package dev.assay.core.plan;

import dev.assay.core.fault.PlannedFault;
import dev.assay.history.fault.QualifiedName;
import java.util.List;

/**
 * Stands for a node: {@code leader}, a follower {@code f1}, {@code f2}, ..., or a node's name, each
 * within a {@linkplain QualifiedName group}. The {@link FaultTarget} defines which follower is
 * which.
 */
public record Role(String name) {
  public static final Role LEADER = new Role("leader");
  public static final Role F1 = follower(1);
  public static final Role F2 = follower(2);

  /** The node that caused an event, the receiver of its message, and a third one. */
  public static final Role ACTOR = new Role("actor");

  public static final Role PEER = new Role("peer");
  public static final Role OTHER = new Role("other");
  static final List<Role> OF_EVENT = List.of(ACTOR, PEER, OTHER);

  /** The node that the active faults affect least. Successive bare quorums share only this one. */
  public static final Role VOTER = new Role("voter");

  /** The node of the latest membership change. */
  public static final Role MEMBER = new Role("member");

  public boolean isOfEvent() {
    return OF_EVENT.contains(this);
  }

  public boolean needsStretch() {
    return isOfEvent() || equals(VOTER) || equals(MEMBER);
  }

  public static Role follower(int rank) {
    return new Role("f" + rank);
  }

  /** The roles in a parameter of a stored fault. */
  static List<Role> in(PlannedFault stored, String parameter) {
    return stored.texts(parameter).stream().map(Role::new).toList();
  }

  static List<String> names(List<Role> roles) {
    return roles.stream().map(Role::name).toList();
  }

  String group() {
    return QualifiedName.parse(name).group();
  }

  /** 0 for the leader, N for {@code fN}, and -1 for a node's name. */
  int rank() {
    String word = QualifiedName.parse(name).word();
    return word.equals(LEADER.name) ? 0 : word.matches("f[1-9]") ? word.charAt(1) - '0' : -1;
  }
}
