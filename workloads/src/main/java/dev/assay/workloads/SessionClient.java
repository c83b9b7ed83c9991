package dev.assay.workloads;

import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.Iterator;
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
    implements Client {
  /** The operation that creates the run's folders. */
  static final Operation SET_UP = new Operation("set-up", null, null);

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
    Conversation conversation = new Conversation(coordination, completion);
    if (operation.f().equals(SET_UP.f())) {
      makeFolders(conversation, paths.folders().iterator());
    } else {
      work.accept(operation, conversation);
    }
  }

  private static void makeFolders(Conversation conversation, Iterator<String> left) {
    if (left.hasNext()) {
      conversation.folder(left.next(), () -> makeFolders(conversation, left));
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
