package dev.assay.checker.lease;

import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.Interruption.Effect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a holder's claim proves. There is one rule: <b>a claim proves that the lease lasted
 * until the earliest end of which the holder need not have known yet.</b> If there is no such end,
 * it proves the lease at its own time.
 *
 * <ul>
 *   <li>A lease can end only after an {@link Interruption} of the holder's contact with the server.
 *       The holder renews with a third of its lease to spare, so the end comes between a third of a
 *       lease and a whole one after its last contact. It does not precede the request.
 *   <li>The holder must know of that end after the claimed time of notice, plus any delay of its
 *       replies. It may assume that its last contact was at the onset of the fault.
 *   <li>While it is <em>blind</em>, it learns nothing, so it knows no more than it did before. It
 *       is blind while it is paused. A library without a timer is blind while it may be out of
 *       contact, and one that reports no loss stays so. So does one whose clock was wrong.
 * </ul>
 */
public final class UnnoticedLosses {
  private static final long FOREVER = Long.MAX_VALUE;

  private final LeaseClaims claims;
  private final long recoveryNanos;

  /** In the order of their beginnings. */
  private final List<Interruption> interruptions;

  /** For each of them, the last request on which it or an earlier one has any bearing. */
  private final long[] reachNanos;

  /**
   * One client's or node's hold of a lease.
   *
   * @param client -1 if the node itself is the holder
   * @param node the node that it uses or is
   * @param requestedNanos when it asked for the lock or the leadership
   */
  public record Holder(int client, @Nullable String node, long requestedNanos) {}

  /** For the clients of a run, on these claims. */
  public static UnnoticedLosses ofClients(List<Entry> history, LeaseClaims claims) {
    return new UnnoticedLosses(history, claims, false);
  }

  /** For nodes that hold leases themselves. */
  public static UnnoticedLosses ofNodes(List<Entry> history, LeaseClaims claims) {
    return new UnnoticedLosses(history, claims, true);
  }

  private UnnoticedLosses(List<Entry> history, LeaseClaims claims, boolean nodesHold) {
    this.claims = claims;
    this.recoveryNanos = LeaseClaims.recoveryNanos(history);
    this.interruptions =
        claims.isOfUser() ? Interruption.in(history, claims, nodesHold) : List.of();
    this.reachNanos = new long[interruptions.size()];
    for (int at = 0; at < reachNanos.length; at++) {
      long end = interruptions.get(at).endedNanos();
      long reach = sum(end, claims.nanos() + Math.max(recoveryNanos, claims.noticeNanos()));
      reachNanos[at] = Math.max(reach, at == 0 ? 0 : reachNanos[at - 1]);
    }
  }

  /** The time until which a claim shows the lease to have lasted; at most its own time. */
  public long provenUntil(Holder holder, long claimNanos) {
    List<Interruption> near = near(holder, claimNanos);
    long delay =
        near.stream()
            .filter(it -> sum(it.endedNanos(), claims.nanos()) >= holder.requestedNanos)
            .mapToLong(Interruption::delayNanos)
            .max()
            .orElse(0);
    long noticed = knowsAsOf(near, holder, claimNanos) - claims.noticeNanos() - delay;
    long proven = claimNanos;
    for (Interruption cause : near) {
      long end = Math.max(earliestEnd(cause), holder.requestedNanos);
      if (noticed > sum(cause.settledNanos(), claims.nanos())) {
        end = Math.max(end, noticed);
      }
      if (end <= latestEnd(cause)) {
        proven = Math.min(proven, end);
      }
    }
    return proven;
  }

  /** Those that began by the claim and can bear on this hold, the latest first. */
  private List<Interruption> near(Holder holder, long claimNanos) {
    int low = 0;
    for (int high = interruptions.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (interruptions.get(middle).fromNanos() <= claimNanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    List<Interruption> near = new ArrayList<>();
    for (int at = low - 1; at >= 0 && reachNanos[at] >= holder.requestedNanos; at--) {
      near.add(interruptions.get(at));
    }
    near.removeIf(it -> !it.hitsClient(holder.client));
    return near;
  }

  private long earliestEnd(Interruption cause) {
    return cause.fromNanos() + (cause.effect() == Effect.VOIDS ? 0 : claims.nanos() / 3);
  }

  private long latestEnd(Interruption cause) {
    return sum(cause.untilNanos(), claims.nanos());
  }

  /** The last time up to the claim at which the holder was not blind. */
  private long knowsAsOf(List<Interruption> near, Holder holder, long claimNanos) {
    long nanos = claimNanos;
    for (Interruption each : near) {
      if (nanos <= blindUntil(each, holder)) {
        nanos = Math.min(nanos, each.fromNanos());
      }
    }
    return nanos;
  }

  private long blindUntil(Interruption each, Holder holder) {
    if (each.effect() == Effect.VOIDS || claims.noticeMillis() == LeaseClaims.NEVER) {
      return latestEnd(each) >= holder.requestedNanos ? FOREVER : -1;
    }
    if (claims.noticeMillis() == LeaseClaims.RECONNECT) {
      return sum(each.endedNanos(), claims.nanos() + recoveryNanos);
    }
    return each.pauses(holder.node)
        ? sum(each.endedNanos(), Math.max(claims.nanos(), claims.noticeNanos()))
        : -1;
  }

  private static long sum(long nanos, long more) {
    return nanos > FOREVER - more ? FOREVER : nanos + more;
  }
}
