package dev.assay.engine.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.engine.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GuardedWorkloadTest {
  private static final Operation PING = new Operation("ping", null, null);
  private static final Generator PINGS = Generators.once(PING);
  private static final Checker ACCEPTS =
      (_, _) -> List.of(Guarantee.valid("fine", "Fine.", Map.of()));

  private final List<Entry> history = new ArrayList<>();

  private record Own(String name, Generator generator, List<Checker> checkers) implements Workload {
    @Override
    public List<String> operations() {
      return List.of("ping");
    }

    @Override
    public Operation probe() {
      return PING;
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return generator;
    }
  }

  private record Able(List<String> reads, Optional<String> keyRead, Generator generator)
      implements Workload {
    @Override
    public String name() {
      return "able";
    }

    @Override
    public List<String> operations() {
      return List.of("ping", "look");
    }

    @Override
    public Set<Ability> abilities() {
      return Set.of(Ability.STRETCHES);
    }

    @Override
    public Operation probe() {
      return PING;
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return generator;
    }

    @Override
    public List<Checker> checkers() {
      return List.of(ACCEPTS);
    }
  }

  private void ping(EntryType outcome) {
    Actor client = new Actor.Client(history.size());
    history.add(Entry.line(history.size(), EntryType.INVOKE, client, "ping", null));
    history.add(Entry.line(history.size(), outcome, client, "ping", null));
  }

  private Verdict verdict(Checker... checkers) {
    Workload guarded = GuardedWorkload.of(new Own("mine", PINGS, List.of(checkers)));
    return Judge.judge(history, guarded.checkers(), Limits.DEFAULT).verdict();
  }

  private static Generator.Next next(Generator generator) {
    return GuardedWorkload.of(new Own("mine", generator, List.of(ACCEPTS)))
        .main(new Seed(1), 1)
        .next(new Context(0, List.of(0), 1, List.of("n1")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Mine", "a/b", "-x", "register", "kafka"})
  void aMalformedOrBuiltInNameIsRefused(String name) {
    Own own = new Own(name, PINGS, List.of(ACCEPTS));
    assertThatThrownBy(() -> GuardedWorkload.of(own)).isInstanceOf(UsageException.class);
  }

  @Test
  void abilitiesAreForwardedAndAreNoneByDefault() {
    Workload able = GuardedWorkload.of(new Able(List.of("look"), Optional.of("look"), PINGS));
    assertThat(able.abilities()).containsExactly(Workload.Ability.STRETCHES);
    assertThat(able.reads()).containsExactly("look");
    assertThat(able.keyRead()).contains("look");

    Workload plain = GuardedWorkload.of(new Own("mine", PINGS, List.of(ACCEPTS)));
    assertThat(plain.abilities()).isEmpty();
    assertThat(plain.reads()).isEmpty();
    assertThat(plain.keyRead()).isEmpty();
  }

  @Test
  void readsThatContradictTheOperationsAreRefused() {
    Map.of(
            "operations() does not list", new Able(List.of("get"), Optional.empty(), PINGS),
            "keyRead() in reads()", new Able(List.of("look"), Optional.of("ping"), PINGS),
            "not among its reads()", new Able(List.of("ping", "look"), Optional.empty(), PINGS))
        .forEach((message, own) ->
            assertThatThrownBy(() -> GuardedWorkload.of(own))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(message));
  }

  @Test
  void aWorkloadWithAbilitiesMayWaitOnlyWhileNoProcessIsFree() {
    Generator waits = _ -> new Generator.Next.Pending(Long.MAX_VALUE, PINGS);
    Generator main =
        GuardedWorkload.of(new Able(List.of(), Optional.empty(), waits)).main(new Seed(1), 1);

    assertThat(next(waits)).isInstanceOf(Generator.Next.Pending.class);
    assertThat(main.next(new Context(0, List.of(), 1, List.of("n1"))))
        .isInstanceOf(Generator.Next.Pending.class);
    assertThatThrownBy(() -> main.next(new Context(0, List.of(0), 1, List.of("n1"))))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("whenever a process is free");
  }

  @Test
  void aWorkloadWithoutChecksIsRefused() {
    assertThatThrownBy(() -> verdict()).isInstanceOf(UsageException.class);
  }

  @Test
  void aMistakeOfTheGeneratorIsAUsageError() {
    assertThat(next(PINGS)).isInstanceOf(Generator.Next.Emit.class);
    List<Generator> broken =
        List.of(
            _ -> {
              throw new NoClassDefFoundError("Missing");
            },
            _ -> new Generator.Next.Emit(PING, 7, 0, PINGS),
            Generators.once(new Operation("pong", null, null)),
            Generators.once(new Operation("ping", null, List.of(new Object()))));
    assertThat(broken)
        .allSatisfy(
            each -> assertThatThrownBy(() -> next(each)).isInstanceOf(UsageException.class));
  }

  @Test
  void aCheckerThatThrowsOrReportsNothingMakesTheVerdictUnknown() {
    ping(EntryType.OK);
    Checker throwing =
        (_, _) -> {
          throw new NoClassDefFoundError("Missing");
        };
    assertThat(verdict(ACCEPTS)).isEqualTo(Verdict.VALID);
    assertThat(verdict(ACCEPTS, throwing)).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict(ACCEPTS, (_, _) -> List.of())).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aValidVerdictNeedsEveryOperationAndFinishedFinalReads() {
    ping(EntryType.FAIL);
    assertThat(verdict(ACCEPTS)).isEqualTo(Verdict.UNKNOWN);
    ping(EntryType.OK);
    history.add(Entry.line(history.size(), EntryType.EVENT, new Actor.Nemesis(), "phase", "final"));
    ping(EntryType.INFO);
    assertThat(verdict(ACCEPTS)).isEqualTo(Verdict.UNKNOWN);
    ping(EntryType.OK);
    assertThat(verdict(ACCEPTS)).isEqualTo(Verdict.VALID);
  }
}
