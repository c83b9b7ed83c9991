package dev.assay.server.paxos;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import dev.assay.server.log.Storage;
import dev.assay.server.replication.ReplicationSettings;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A node with seeded bugs. */
final class FaultyPaxos extends Paxos {
  final SortedMap<Integer, List<Message.Open>> promisesOfAnyNumber = new TreeMap<>();

  FaultyPaxos(Env env, ReplicationSettings settings, Application application) {
    super(env, settings, application);
  }

  private boolean has(SeededBug bug) {
    return settings().bugs().contains(bug);
  }

  @Override
  Slots slots(Storage.Opened opened, Shown shown) {
    return new FaultySlots(opened, settings(), shown);
  }

  /** With {@code PAXOS_NUMBER_REUSED}, reuses the last number if it was this node's own. */
  @Override
  long nextNumber(long least) {
    long last = slots().promised();
    boolean own = last > 0 && super.nextNumber(last) == last;
    return own && has(SeededBug.PAXOS_NUMBER_REUSED) ? last : super.nextNumber(least);
  }

  @Override
  Role leading(long number) {
    return new FaultyLeading(this, number);
  }
}
