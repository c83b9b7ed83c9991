package dev.assay.checker.lease;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A random history, with the facts that the slow checkers need, so that they share no code with the
 * fast ones. All times are multiples of {@link #TICK} ms, which makes borderline cases common.
 */
final class RandomLeases {
  static final long TICK = 100;
  static final long END = 30_000;
  static final long NEVER = 10 * END;

  /** The kind of a fault that stands for a starved harness. */
  static final String STARVED = "starved";

  private static final List<String> KINDS =
      List.of(
          "kill",
          "pause",
          "partition-one",
          "loss",
          "clock-jump",
          "client-kill",
          "client-reset",
          "client-pause",
          "client-cut",
          "client-delay",
          "client-clock-jump");

  final LeaseClaims claims;
  final long recovery;
  final LeaseHistory history;
  final List<Call> requests = new ArrayList<>();

  /** The operations that neither succeeded nor found their lock held. */
  final List<Call> doubts = new ArrayList<>();

  final List<Held> holds = new ArrayList<>();
  final List<Fault> faults = new ArrayList<>();

  /** The faults, and all else that impairs the nodes. */
  final List<Period> troubles = new ArrayList<>();

  /** The times at which a client was ended. */
  final List<Long> exits = new ArrayList<>();

  /** The times at which a leader other than the first was seen. */
  final List<Long> elections = new ArrayList<>();

  private final Random random;

  /** A closed interval. */
  record Period(long from, long until) {
    boolean has(long time) {
      return from <= time && time <= until;
    }
  }

  record Call(int client, String key, long from, long until, boolean ok) {}

  /** A hold, with its successful claims. */
  record Held(Call grant, List<Call> claims, long until, LockStates.End end) {}

  /** Its client is -1 if it hits node n1. */
  record Fault(
      String kind, int client, long asked, long proven, long healed, long delay, boolean flaps) {}

  RandomLeases(long seed) {
    this(seed, 0);
  }

  RandomLeases(long seed, long handoverMillis) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    long notice =
        switch (random.nextInt(5)) {
          case 0 -> LeaseClaims.NEVER;
          case 1 -> LeaseClaims.RECONNECT;
          default -> upTo(2_000);
        };
    long lease = 300L * random.nextInt(1, 7);
    claims =
        new LeaseClaims(
            lease, notice, random.nextBoolean(), random.nextBoolean(), false, handoverMillis);
    recovery = TICK + upTo(4_000);
    history = new LeaseHistory(claims, recovery);
    int grants = random.nextInt(10, 100);
    int losses = random.nextInt(12);
    for (int client = random.nextInt(3); client < LeaseHistory.CLIENTS; client++) {
      live(client, grants, losses);
    }
    for (int left = random.nextInt(5); left > 0; left--) {
      addFault();
    }
    addEvents();
  }

  private long upTo(long most) {
    return TICK * random.nextLong(most / TICK + 1);
  }

  private long briefly() {
    return upTo(random.nextInt(6) == 0 ? 2_000 : 200);
  }

  /** The chances are in percent. */
  private void live(int client, int grants, int losses) {
    String key = "l" + client % 2;
    history.on(key);
    for (long now = upTo(1_000); now < END - 8_000; now += briefly()) {
      Call request = new Call(client, key, now, now + briefly(), random.nextInt(100) < grants);
      requests.add(request);
      now = request.until;
      if (request.ok) {
        history.ok(client, "acquire", request.from, now);
        now = hold(request, random.nextInt(100) < losses);
      } else if (random.nextBoolean()) {
        history.fail(client, "acquire", request.from, now, "held");
      } else {
        history.info(client, "acquire", request.from, now);
        doubts.add(request);
      }
    }
  }

  private long hold(Call grant, boolean lost) {
    int client = grant.client;
    List<Call> work = new ArrayList<>();
    long now = grant.until;
    for (int left = random.nextInt(4); left > 0 && now < END - 8_000; left--) {
      long from = now + briefly();
      now = from + briefly();
      if (random.nextInt(5) == 0) {
        history.info(client, "alive", from, now);
        doubts.add(new Call(client, grant.key, from, now, false));
      } else {
        history.ok(client, "alive", from, now);
        work.add(new Call(client, grant.key, from, now, true));
      }
    }
    now += briefly();
    LockStates.End end =
        lost
            ? LockStates.End.LOST
            : random.nextInt(40) == 0 ? LockStates.End.CLIENT_ENDED : LockStates.End.RELEASED;
    holds.add(new Held(grant, work, now, end));
    if (lost && random.nextBoolean()) {
      history.fail(client, "alive", now, now, "expired");
      doubts.add(new Call(client, grant.key, now, now, false));
    } else if (lost) {
      history.notice(client, now, "expired");
    } else if (end == LockStates.End.CLIENT_ENDED) {
      history.ended(client, now);
      exits.add(now);
    } else {
      history.releases(client, now);
    }
    return now;
  }

  private void addFault() {
    String kind = KINDS.get(random.nextInt(KINDS.size()));
    int client = kind.startsWith("client") ? random.nextInt(LeaseHistory.CLIENTS) : -1;
    long asked = upTo(END - 8_000);
    long proven = asked + upTo(200);
    long healed = random.nextInt(20) == 0 ? NEVER : proven + upTo(2_000);
    long delay = kind.equals("client-delay") ? upTo(2_000) : 0;
    boolean applied = random.nextInt(8) > 0;
    Map<String, Object> fields = new HashMap<>(Map.of("applied", applied, "delayMillis", delay));
    fields.put(client < 0 ? "nodes" : "clients", List.of(client < 0 ? "n1" : (long) client));
    boolean flaps = kind.equals("partition-one") && random.nextBoolean();
    if (flaps) {
      fields.put("flapMillis", 300L);
    }
    long offset = kind.endsWith("clock-jump") ? upTo(4_000) - 2_000 : 0;
    fields.put("offsetMillis", offset);
    history.fault(kind, asked, proven, healed == NEVER ? -1 : healed, fields);
    if (applied) {
      faults.add(new Fault(kind, client, asked, proven, healed, delay, flaps));
      troubles.add(new Period(asked, healed + (claims.wallClock() ? Math.abs(offset) : 0)));
    }
  }

  private void addEvents() {
    long from = upTo(END);
    long until = from + upTo(1_000);
    switch (random.nextInt(6)) {
      case 0 -> {
        history.event(from, "died").event(until, "started");
        troubles.add(new Period(from, until));
      }
      case 1 -> {
        history.starved(from, until);
        faults.add(new Fault(STARVED, -1, from, until, until, 0, false));
        troubles.add(new Period(from, until));
      }
      case 2 -> {
        history.event(0, "leader").event(from, "leader");
        elections.add(from);
      }
      default -> {}
    }
  }
}
