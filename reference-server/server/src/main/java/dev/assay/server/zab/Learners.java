package dev.assay.server.zab;

import dev.assay.server.env.Env;
import java.util.ArrayList;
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
    List<Learner> voters = new ArrayList<>(all.size());
    for (Learner learner : all) {
      if (learner.votes) {
        voters.add(learner);
      }
    }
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
    long best = -1;
    for (int index = -1; index < voters.size(); index++) {
      long zxid = index < 0 ? ownDurable : voters.get(index).durable;
      int copies = ownDurable >= zxid ? 1 : 0;
      for (Learner learner : voters) {
        copies += learner.durable >= zxid ? 1 : 0;
      }
      best = copies >= quorum ? Math.max(best, zxid) : best;
    }
    return best;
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
