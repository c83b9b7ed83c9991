package dev.assay.plugin.description;

import dev.assay.checker.lease.LeaseClaims;
import java.time.Duration;
import java.util.List;

/** Reads {@code subject}, and the claims on leases. */
final class DescribedLease {
  private DescribedLease() {}

  static LeaseClaims of(YamlValue top) {
    YamlValue claims = top.get("claims");
    YamlValue lease = claims.get("lease");
    YamlValue clock = claims.get("lease-clock");
    YamlValue notice = claims.get("loss-noticed-within");
    YamlValue subject = top.get("subject");
    YamlValue handover = claims.get("handover");
    boolean ofClient =
        subject.present()
            ? is(subject, "subject", "server", "client")
            : top.get("system").present() && lease.present() && !lease.scalar().equals("none");
    boolean wall = is(clock, "clock", "monotonic", "wall");
    String missing = "needs claims.lease, the time that a lease or session lasts";
    boolean lasts = lease.present() && !lease.scalar().equals("none");
    subject.require(!ofClient || lasts, missing);
    clock.require(!clock.present() || lasts, missing);
    notice.require(!notice.present() || lasts, missing);
    handover.require(!handover.present() || lasts, missing);
    YamlValue code = top.get("client").get("class");
    code.require(!code.present() || lasts, missing);
    if (!lasts) {
      return lease.present() ? LeaseClaims.NONE : LeaseClaims.of(LeaseClaims.UNSTATED);
    }
    long millis = lease.time().toMillis();
    lease.require(
        millis >= LeaseClaims.MIN_MILLIS && millis <= LeaseClaims.MAX_MILLIS,
        "must be from 100ms to 5m");
    long noticeMillis = notice.optional(DescribedLease::notice).orElse(LeaseClaims.UNSTATED);
    long handoverMillis = handover.optional(it -> it.time().toMillis()).orElse(0L);
    return new LeaseClaims(millis, noticeMillis, wall, ofClient, false, handoverMillis);
  }

  /** Enough for the required situations of holders, and for three failovers among them. */
  static Duration timeLimit(LeaseClaims lease) {
    return Duration.ofMillis(20 * lease.millis()).plusSeconds(10);
  }

  private static boolean is(YamlValue value, String what, String usual, String other) {
    return value.present() && value.oneOf(what, List.of(usual, other)).equals(other);
  }

  private static long notice(YamlValue value) {
    return switch (value.scalar()) {
      case "never" -> LeaseClaims.NEVER;
      case "reconnect" -> LeaseClaims.RECONNECT;
      case "0", "0s", "0ms" -> 0;
      default -> value.time().toMillis();
    };
  }
}
