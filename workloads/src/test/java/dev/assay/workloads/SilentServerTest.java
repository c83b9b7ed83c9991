package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Reply;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The progress check counts a failure as the server's answer unless it is marked as not done. */
class SilentServerTest {
  private static final long FROM_NANOS = 2_000_000_000L;
  private static final long UNTIL_NANOS = 4_000_000_000L;
  private static final long REPLY_NANOS = 50_000_000;

  static Stream<Arguments> workloadsAndReplies() {
    return Workloads.all().stream()
        .filter(name -> !Workloads.transactional().contains(name))
        // These have no client for a tree.
        .filter(name -> !name.equals("etcd-lock") && !Workloads.named(name).calls().needsLease())
        .flatMap(name ->
            Stream.of(new Reply.NotDone("throttled"), new Reply.Unknown("timed out"))
                .map(reply -> Arguments.of(name, reply)));
  }

  @ParameterizedTest
  @MethodSource("workloadsAndReplies")
  @Tag("runs")
  void anOperationThatTheServerNeverServedDoesNotLookLikeARefusal(String name, Reply reply) {
    VirtualRun run = new VirtualRun();
    BuiltInWorkload workload = Workloads.named(name);
    run.run(
        name,
        500,
        1,
        (_, node) -> workload.client(new Outage(run, run.service.open(node), reply), "run"));

    List<Entry> completions =
        Operations.ofClients(run.history).stream()
            .filter(operation -> operation.invoke().time() > FROM_NANOS)
            .map(OperationRecord::lastEntry)
            .filter(completion -> completion.time() < UNTIL_NANOS)
            .toList();
    assertThat(completions)
        .isNotEmpty()
        .filteredOn(completion -> completion.type() != EntryType.INFO)
        // The checker looks at the outcomes of the requests inside an ok burst.
        .filteredOn(
            completion -> !(completion.type() == EntryType.OK && completion.f().equals("burst")))
        .allSatisfy(completion ->
            assertThat(completion.error()).as("%s", completion).startsWith(Events.NOT_DONE));
  }

  /** Gives every request the same reply during the outage. */
  private record Outage(VirtualRun run, Coordination real, Reply reply) implements Coordination {
    @Override
    public void submit(Request request, Consumer<Reply> completion) {
      long now = run.driver.now();
      if (now >= FROM_NANOS && now < UNTIL_NANOS) {
        run.service.at(now + REPLY_NANOS, () -> completion.accept(reply));
      } else {
        real.submit(request, completion);
      }
    }

    @Override
    public void listen(Consumer<Notice> listener) {
      real.listen(listener);
    }

    @Override
    public String session() {
      return real.session();
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
