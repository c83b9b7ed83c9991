package dev.assay.checker.situation;

import dev.assay.checker.lease.LockStates;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Who;
import org.jspecify.annotations.Nullable;

/**
 * A client and its node at one moment.
 *
 * @param client {@link #NO_CLIENT} if it stands only for the node
 * @param lock the one that it holds, awaits or releases; else empty
 * @param hold null unless it is a holder
 */
public record Part(
    int client, Who who, String node, Place place, String lock, LockStates.@Nullable Hold hold) {
  public static final int NO_CLIENT = -1;

  static Part ofNode(String node, Place place) {
    return new Part(NO_CLIENT, Who.CLIENT, node, place, "", null);
  }

  /** Whether it was a holder, whose hold has ended since. */
  public boolean hasLetGo() {
    return hold != null && hold.end() != LockStates.End.OPEN;
  }

  boolean isAt(Place wanted) {
    return wanted == Place.ANY || wanted == place;
  }

  Part asClient() {
    return new Part(client, Who.CLIENT, node, place, "", null);
  }
}
