package dev.assay.checker.lease;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What a system claims about its leases or sessions.
 *
 * @param millis how long a lease lasts without a renewal; 0 if there is none, or {@link #UNSTATED}
 * @param noticeMillis how long after the end of its lease a holder that is cut off may still claim
 *     it; or {@link #NEVER}, {@link #RECONNECT} or {@link #UNSTATED}
 * @param wallClock whether leases rest on wall clocks by design
 * @param ofClient whether the clients' library is under test, and the server is trusted
 * @param builtIn whether the clients are Assay's own. They claim a lock only with a request that
 *     the server has accepted, so nothing needs an excuse.
 * @param handoverMillis how soon a waiter gets a lock that was released without a fault; 0 if that
 *     is not claimed
 */
public record LeaseClaims(
    long millis,
    long noticeMillis,
    boolean wallClock,
    boolean ofClient,
    boolean builtIn,
    long handoverMillis) {
  /** The library reports no loss. */
  public static final long NEVER = -1;

  /** The library learns of a loss when it reaches the server again. */
  public static final long RECONNECT = -2;

  /** The user has made no such claim. What only the claim could decide is unknown. */
  public static final long UNSTATED = -3;

  /** A field of the run event: its locks are a user's, who has not stated whether they expire. */
  public static final String EXPIRY_UNSTATED = "expiryUnstated";

  /** The notice that casts no doubt. etcd's Go client looks for expired leases once a second. */
  private static final long USUAL_NOTICE_MILLIS = 1_000;

  public static final long MIN_MILLIS = 100;
  public static final long MAX_MILLIS = 300_000;
  public static final LeaseClaims NONE = new LeaseClaims(0, 0, false, false, false);

  /** The sessions of a built-in client. */
  public static final LeaseClaims OF_SESSIONS = new LeaseClaims(4_000, 0, false, false, true);

  private static final long MILLI = 1_000_000;

  /** Throws {@link IllegalArgumentException} if the lease is out of range. */
  public LeaseClaims {
    if (millis != 0 && millis != UNSTATED && (millis < MIN_MILLIS || millis > MAX_MILLIS)) {
      throw new IllegalArgumentException("a lease must last from 100 ms to 5 minutes");
    }
  }

  /** Without a claim on the handover. */
  public LeaseClaims(
      long millis, long noticeMillis, boolean wallClock, boolean ofClient, boolean builtIn) {
    this(millis, noticeMillis, wallClock, ofClient, builtIn, 0);
  }

  /** A user's lease, without the other claims. */
  public static LeaseClaims of(long millis) {
    return new LeaseClaims(millis, UNSTATED, false, false, false);
  }

  /** The length of the lease, or else the timeout of a built-in client's session. */
  public long nanosOrOfSession() {
    return (isClaimed() ? this : OF_SESSIONS).nanos();
  }

  public boolean isClaimed() {
    return millis > 0;
  }

  /** Whether the user has stated neither a lease, nor that there is none. */
  public boolean isUnstated() {
    return millis == UNSTATED;
  }

  /** Whether there is a lease that a user's code holds, and answers for from what it knows. */
  public boolean isOfUser() {
    return isClaimed() && !builtIn;
  }

  public long nanos() {
    return Math.max(0, millis) * MILLI;
  }

  /** The time of notice that the library's own timer keeps; 0 if it has none. */
  public long noticeNanos() {
    return (noticeMillis == UNSTATED ? USUAL_NOTICE_MILLIS : Math.max(0, noticeMillis)) * MILLI;
  }

  /**
   * Runs a check that depends on the time of notice. If the user has not stated it, a violation
   * that a library which never notices would not have is unknown.
   */
  public Guarantee check(Function<LeaseClaims, Guarantee> check) {
    Guarantee usual = check.apply(this);
    if (noticeMillis != UNSTATED || usual.verdict() != Verdict.INVALID) {
      return usual;
    }
    Guarantee certain = check.apply(new LeaseClaims(millis, NEVER, wallClock, ofClient, builtIn));
    return certain.verdict() == Verdict.INVALID
        ? certain
        : Guarantee.suspected(
                usual.name(),
                "A holder did not notice within 1 s that it had lost its lease, which may be by"
                    + " design: claim loss-noticed-within (docs/reference/leases.md).")
            .followedBy(List.of(usual.reason()));
  }

  /** The claims that a run has recorded. */
  public static LeaseClaims in(List<Entry> history) {
    return Events.run(history).get(Events.LEASE) instanceof Map<?, ?> fields
            && fields.get("millis") instanceof Long millis
            && fields.get("noticeMillis") instanceof Long notice
        ? new LeaseClaims(
            Math.clamp(millis, MIN_MILLIS, MAX_MILLIS),
            notice,
            fields.containsKey("wallClock"),
            fields.containsKey("ofClient"),
            fields.containsKey("builtIn"),
            fields.get("handoverMillis") instanceof Long handover ? handover : 0)
        : NONE;
  }

  /** The time that a run has given its system to recover, in nanoseconds. */
  public static long recoveryNanos(List<Entry> history) {
    return Events.run(history).get(Events.LEASE) instanceof Map<?, ?> fields
            && fields.get("recoveryMillis") instanceof Long millis
        ? millis * MILLI
        : 0;
  }

  /** The form that {@link #in} and {@link #recoveryNanos} read. */
  public Map<String, Object> toValue(long recoveryMillis) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("millis", millis);
    value.put("recoveryMillis", recoveryMillis);
    value.put("noticeMillis", noticeMillis);
    value.put("wallClock", wallClock);
    value.put("ofClient", ofClient);
    value.put("builtIn", builtIn);
    if (handoverMillis > 0) {
      value.put("handoverMillis", handoverMillis);
    }
    value.values().removeIf(Boolean.FALSE::equals);
    return value;
  }
}
