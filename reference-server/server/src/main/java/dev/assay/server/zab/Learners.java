package dev.assay.server.zab;

import dev.assay.server.env.Env;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The learners of a leader, by their links. */
final class Learners {
  private final Env env;
  private final TreeMap<Long, Learner> byLink = new TreeMap<>();
  private List<Learner> all = List.of();

  Learners(Env env) {
    this.env = env;
  }

  void add(Learner learner) {
    byLink.put(learner.link, learner);
    all = List.copyOf(byLink.values());
  }

  @Nullable Learner of(long link) {
    return byLink.get(link);
  }

  /** All of them, a copy. */
  List<Learner> all() {
    return all;
  }

  /** The learners that vote, which excludes observers. */
  List<Learner> voters() {
    List<Learner> voters = new ArrayList<>(all);
    voters.removeIf(learner -> !learner.votes);
    return voters;
  }

  /** The learners that have reported their accepted epoch. */
  List<Learner> informed() {
    return all().stream().filter(learner -> learner.info != null).toList();
  }

  /** How many voters have acknowledged NEWLEADER. */
  long following() {
    return voters().stream().filter(Learner::acknowledgedNewLeader).count();
  }

  /** The last zxid durable on a quorum, with the leader as one voter; -1 if there is none. */
  static long durable(long ownDurable, List<Learner> voters, int quorum) {
    List<Long> durable = new ArrayList<>(List.of(ownDurable));
    for (Learner learner : voters) {
      if (learner.acknowledgedNewLeader()) {
        durable.add(learner.durable);
      }
    }
    durable.sort(Comparator.reverseOrder());
    return durable.size() < quorum ? -1 : durable.get(quorum - 1);
  }

  void send(Learner learner, Message message) {
    env.send(learner.link, MessageCodec.encode(message));
  }

  /** Closes a learner's link, if that has not been done. */
  void drop(Learner learner) {
    if (byLink.containsKey(learner.link)) {
      remove(learner.link);
      env.closeLink(learner.link);
    }
  }

  /** Forgets the learner of a closed link. */
  void remove(long link) {
    byLink.remove(link);
    all = List.copyOf(byLink.values());
  }
}
