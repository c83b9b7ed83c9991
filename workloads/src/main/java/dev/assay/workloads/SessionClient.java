package dev.assay.workloads;

import dev.assay.core.run.Padding;
import dev.assay.core.runner.PaddingClient;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A client on one session: performs the set-up that all workloads share, passes other operations to
 * {@code work}, and turns session notices into events. {@code onNotice} sees each notice before the
 * history does.
 */
record SessionClient(
    Coordination coordination,
    NodePaths paths,
    BiConsumer<Operation, Conversation> work,
    Consumer<Coordination.Notice> onNotice)
    implements PaddingClient {
  /** No folder ever reaches this version. */
  private static final int UNUSED_VERSION = 1 << 30;

  @Override
  public Client with(Padding padding) {
    return new SessionClient(new PaddedSession(coordination, padding), paths, work, onNotice);
  }

  @Override
  public void listen(Consumer<Notice> listener) {
    Notices notices = new Notices(paths);
    coordination.listen(notice -> {
      onNotice.accept(notice);
      listener.accept(notices.of(notice));
    });
  }

  @Override
  public void invoke(Operation operation, Consumer<Outcome> completion) {
    Conversation conversation = new Conversation(coordination, paths, completion);
    if (operation.equals(Operation.SET_UP)) {
      eachFolder(conversation, paths.folders().iterator(), conversation::folder);
    } else if (operation.equals(Operation.PROBE)) {
      eachFolder(
          conversation,
          paths.folders().iterator(),
          (path, next) -> probe(conversation, path, next));
    } else {
      work.accept(operation, conversation);
    }
  }

  /** A write that must be refused needs the leader, as any write does, but changes nothing. */
  private static void probe(Conversation conversation, String folder, Runnable next) {
    Runnable lost =
        () -> conversation.notDone("the znode " + folder + ", created before the faults, is gone");
    conversation.change(
        new Request.SetData(folder, Conversation.NOTHING, UNUSED_VERSION),
        "the probe of " + folder,
        _ -> next.run(),
        Maps.with(Map.of(Refusal.BAD_VERSION, next), Refusal.NO_NODE, lost));
  }

  private static void eachFolder(
      Conversation conversation, Iterator<String> left, BiConsumer<String, Runnable> step) {
    if (left.hasNext()) {
      step.accept(left.next(), () -> eachFolder(conversation, left, step));
    } else {
      conversation.ok(null, null);
    }
  }

  @Override
  public String session() {
    return coordination.session();
  }

  @Override
  public void close() {
    coordination.close();
  }
}
