package dev.assay.checker.lease;

import static dev.assay.checker.lease.LeaseHistory.MILLI;
import static dev.assay.checker.lease.RandomLeases.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.lease.RandomLeases.Fault;
import dev.assay.checker.lease.UnnoticedLosses.Holder;
import dev.assay.checker.play.Histories;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares {@link UnnoticedLosses} with a slow rule, which tries every moment as the holder's last
 * contact and as the end of its lease, and then lives through the time until its claim.
 */
final class ExcusesDifferentialTest {
  private static final long FIRST_SEED = Long.getLong("assay.seed", 0);
  private static final int HISTORIES = Histories.count(400);

  @Test
  @Tag("runs")
  void aClaimProvesAsMuchAsTheSlowRuleSays() {
    int claims = 0;
    int excused = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
      RandomLeases run = new RandomLeases(seed);
      UnnoticedLosses losses = UnnoticedLosses.ofClients(run.history.entries(), run.claims);
      Random random = new Random(seed);
      for (Fault near : run.faults) {
        for (int left = 40; left > 0; left--) {
          int client = random.nextInt(LeaseHistory.CLIENTS);
          long asked = Math.max(0, near.asked() + TICK * random.nextInt(-20, 40));
          long now = asked + TICK * random.nextInt(80);
          long expected = new Claim(run, client, asked, now).provenUntil();
          Holder holder = new Holder(client, "n" + (client + 1), asked * MILLI);
          assertThat(losses.provenUntil(holder, now * MILLI))
              .as("seed %d, client %d, request at %d, claim at %d", seed, client, asked, now)
              .isEqualTo(expected * MILLI);
          claims++;
          excused += expected < now ? 1 : 0;
        }
      }
    }
    assertThat(excused).isBetween(claims / 8, claims * 7 / 8);
  }

  private record Claim(RandomLeases run, int client, long asked, long now) {
    long provenUntil() {
      return moments(asked, now, TICK)
          .filter(end -> faults().stream().anyMatch(it -> mayBeUnaware(it, end)))
          .findFirst()
          .orElse(now);
    }

    private static LongStream moments(long from, long until, long step) {
      return LongStream.iterate(from, at -> at <= until, at -> at + step);
    }

    private long lease() {
      return run.claims.millis();
    }

    private static boolean isOfClock(Fault fault) {
      return fault.kind().endsWith("clock-jump");
    }

    private List<Fault> faults() {
      return run.faults.stream()
          .filter(it -> it.asked() <= now && (it.client() < 0 || it.client() == client))
          .filter(it -> isOfClock(it) ? run.claims.wallClock() : !it.kind().equals("client-kill"))
          .toList();
    }

    /** Whether the fault may have ended the lease at this time, without the holder's knowledge. */
    private boolean mayBeUnaware(Fault fault, long end) {
      long spare = isOfClock(fault) ? 0 : lease() / 3;
      return moments(end - lease(), end - spare, TICK)
          .filter(contact -> mayBeLastContact(fault, contact))
          .anyMatch(contact -> {
            boolean byHeal = contact > fault.proven() && isSteady(fault);
            long assumed = (byHeal ? contact : fault.proven()) + lease();
            return !mustKnow(Math.max(end, assumed));
          });
    }

    private static boolean isSteady(Fault fault) {
      return !fault.flaps()
          && List.of("kill", "pause", "partition-one", "client-pause", "client-cut")
              .contains(fault.kind());
    }

    private static boolean mayBeLastContact(Fault fault, long at) {
      return isSteady(fault)
          ? (fault.asked() <= at && at <= fault.proven())
              || (fault.client() < 0 && at == fault.healed())
          : fault.asked() <= at && at <= fault.healed();
    }

    /** Half ticks visit each moment at which something happens, and each time between two. */
    private boolean mustKnow(long end) {
      long delay =
          faults().stream()
              .filter(it -> it.healed() + lease() >= asked)
              .mapToLong(Fault::delay)
              .max()
              .orElse(0);
      long due = end + Math.max(0, run.claims.noticeMillis()) + delay;
      return run.claims.noticeMillis() != LeaseClaims.NEVER
          && moments(due + TICK / 2, now, TICK / 2)
              .anyMatch(
                  at -> faults().stream().noneMatch(it -> it.asked() <= at && blinds(it, at)));
    }

    private boolean blinds(Fault fault, long at) {
      if (isOfClock(fault)) {
        return fault.healed() + lease() >= asked;
      }
      if (run.claims.noticeMillis() == LeaseClaims.RECONNECT) {
        return at <= fault.healed() + lease() + run.recovery;
      }
      boolean paused =
          List.of("client-pause", RandomLeases.STARVED).contains(fault.kind())
              || (fault.kind().equals("pause") && run.claims.ofClient() && client == 0);
      return paused && at <= fault.healed() + Math.max(lease(), run.claims.noticeMillis());
    }
  }
}
