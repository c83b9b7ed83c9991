package dev.assay.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class TrialsTest {
  private final List<Long> seen = new ArrayList<>();
  private final CountDownLatch latch = new CountDownLatch(1);

  @Test
  void theLowestHitWinsEvenIfALaterOneFinishesFirst() throws Exception {
    Optional<Long> hit =
        new Trials(2, Trials.UNLIMITED)
            .first(
                100,
                number -> {
                  assertThat(number).isLessThan(4);
                  assertThat(number != 1 || latch.await(1, TimeUnit.MINUTES)).isTrue();
                  return number;
                },
                number -> {
                  if (number == 3) {
                    latch.countDown();
                  }
                  return number % 2 == 1;
                },
                seen::add);

    assertThat(hit).contains(1L);
    assertThat(seen).containsExactly(0L, 1L);
  }

  @Test
  void aTrialWithinItsOwnLimitIsNotHung() {
    Trials usual = new Trials(1, Trials.UNLIMITED);
    Trials patient = usual.allowing(Duration.ofHours(3));
    usual.cancel();

    assertThat(usual.patience()).isLessThan(Duration.ofHours(1));
    assertThat(patient.patience()).isGreaterThan(Duration.ofHours(3));
    assertThat(patient.over()).isTrue();
  }

  @Test
  void theBudgetIsSharedByAllCalls() throws Exception {
    AtomicLong clock = new AtomicLong();
    Trials trials = new Trials(1, Duration.ofNanos(5), clock::get);
    for (int call = 0; call < 3; call++) {
      assertThat(trials.first(3, _ -> clock.incrementAndGet(), _ -> false, seen::add)).isEmpty();
    }

    assertThat(seen).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(trials.over()).isTrue();
  }

  @Test
  void resultsMayGenerateFurtherTrialsUntilItIsCancelled() throws Exception {
    Queue<Long> open = new ArrayDeque<>(List.of(1L));
    Trials trials = new Trials(4, Trials.UNLIMITED);
    trials.<Long, Long>run(
        open::poll,
        input -> input * 2,
        (input, result) -> {
          seen.add(input);
          open.add(result);
          if (input == 8) {
            trials.cancel();
          }
        });

    assertThat(seen).containsExactly(1L, 2L, 4L, 8L);
  }

  @Test
  void anExceptionReachesTheCallerAfterTheOtherTrialsHaveFinished() {
    AtomicBoolean finished = new AtomicBoolean();
    Trials.Trial<Long, Long> trial =
        number -> {
          if (number == 1) {
            latch.countDown();
            throw new IOException("disk full");
          }
          finished.set(latch.await(1, TimeUnit.MINUTES));
          return number;
        };

    assertThatThrownBy(() -> new Trials(2, Trials.UNLIMITED).first(2, trial, _ -> false, _ -> {}))
        .isInstanceOf(IOException.class)
        .hasMessage("disk full");
    assertThat(finished).isTrue();
  }

  @Test
  void aShareEndsEarlierAndIsCancelledWithTheWhole() {
    long[] clock = {0};
    Trials whole = new Trials(1, Duration.ofNanos(120), () -> clock[0]);
    clock[0] = 20;
    Trials half = whole.share(50);
    clock[0] = 69;
    assertThat(half.over()).isFalse();
    clock[0] = 70;
    assertThat(half.over()).isTrue();
    assertThat(whole.over()).isFalse();
    whole.cancel();
    assertThat(half.cancelled()).isTrue();
  }
}
