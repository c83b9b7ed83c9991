package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResumedWritesTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final ResumedWrites writes =
      new ResumedWrites(
          Generators.repeat(new Seed(1), _ -> new Operation("acquire", "l0", null)),
          List.of("look"));

  private Next next(long nanos) {
    return writes.next(new Context(nanos, List.of(0, 1, 2), 3, NODES));
  }

  private void completed(EntryType type, String f, String node, boolean answered) {
    Entry entry = Entry.line(0, type, new Actor.Client(0), f, null).withNode(node);
    var _ = writes.update(new Context(0, List.of(), 3, NODES), entry.withAnswer(answered, null));
  }

  @Test
  void onlyTheClientsOfTheRunningNodesWrite() {
    writes.begin(List.of("n2"), 0, 0);
    assertThat(((Next.Emit) next(0)).process()).isEqualTo(1);
  }

  @Test
  void aRefusalShowsThatANodeServesButNeitherAReadNorAnOutageDoes() {
    writes.begin(List.of("n1"), 0, 0);
    completed(EntryType.OK, "look", "n1", true);
    completed(EntryType.FAIL, "acquire", "n1", false);
    assertThat(next(0)).isInstanceOf(Next.Emit.class);
    completed(EntryType.FAIL, "acquire", "n1", true);
    assertThat(next(0)).isInstanceOf(Next.Exhausted.class);
  }

  @Test
  void aLockThatStaysTakenEndsTheRoundAtItsTime() {
    writes.begin(List.of("n1"), 1, 100);
    completed(EntryType.FAIL, "acquire", "n1", true);
    assertThat(next(99)).isInstanceOf(Next.Emit.class);
    assertThat(next(100)).isInstanceOf(Next.Exhausted.class);
  }
}
