package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Coordination;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A session with one etcd member. One thread executes requests in order and keeps the lease alive,
 * so replies and notices are totally ordered. Nothing is resent; a timeout is an unknown outcome.
 */
final class EtcdSession implements Coordination {
  private static final int WAITING_MAXIMUM = 1_000;
  private static final long PULSE_MILLIS = 500;

  private final Machine machine = Machine.current();
  private final Queue<Work> waiting = new LinkedBlockingQueue<>();
  private final Attachment attachment;
  private final Machine.Task worker;
  private volatile Consumer<Notice> listener = _ -> {};
  private volatile boolean closed;

  private sealed interface Work {
    record Open(Request request, Consumer<Reply> completion) implements Work {}

    /** A callback from the watch stream. */
    record News(Runnable news) implements Work {}
  }

  /**
   * Connects with its first request. {@code clients} opens a connection to a node, and {@code
   * folder} holds all nodes that the session may watch.
   */
  EtcdSession(
      Function<String, MemberConnection> clients, String node, String folder, long timeoutMillis) {
    attachment =
        new Attachment(
            clients,
            node,
            folder,
            timeoutMillis,
            notice -> listener.accept(notice),
            news -> add(new Work.News(news)));
    // Building a client takes much CPU time. A virtual thread is not preempted, and would stall the
    // fault proxy, which shares its carrier.
    worker = machine.start(Thread.ofPlatform().daemon().name("etcd-session").factory(), this::work);
  }

  @Override
  public void listen(Consumer<Notice> someone) {
    listener = someone;
  }

  @Override
  public String session() {
    return attachment.session();
  }

  @Override
  public boolean tellsBeforeAnswers() {
    return false;
  }

  @Override
  public void submit(Request request, Consumer<Reply> completion) {
    if (closed || waiting.size() >= WAITING_MAXIMUM) {
      completion.accept(new Reply.NotDone(closed ? "closed" : "too many requests are waiting"));
      return;
    }
    add(new Work.Open(request, completion));
    if (closed) {
      refuseWaiting();
    }
  }

  private synchronized void add(Work work) {
    waiting.add(work);
    machine.wakeAll(this);
  }

  /** Null if there is no work until the next pulse. */
  private synchronized @Nullable Work next() throws InterruptedException {
    if (waiting.isEmpty()) {
      machine.waitOn(this, Duration.ofMillis(PULSE_MILLIS));
    }
    return waiting.poll();
  }

  private void work() {
    Work.Open current = null;
    try {
      while (!closed) {
        Work work = next();
        switch (work) {
          case null -> {}
          case Work.News(Runnable news) -> news.run();
          case Work.Open open -> {
            current = open;
            Reply reply = attachment.serve(open.request());
            current = null;
            open.completion().accept(reply);
            attachment.answered();
          }
        }
        attachment.pulse();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      end(current);
    }
  }

  private void end(Work.@Nullable Open open) {
    closed = true;
    attachment.close();
    if (open != null) {
      open.completion().accept(new Reply.Unknown("closed"));
    }
    refuseWaiting();
  }

  private void refuseWaiting() {
    for (Work work = waiting.poll(); work != null; work = waiting.poll()) {
      if (work instanceof Work.Open open) {
        open.completion().accept(new Reply.NotDone("closed"));
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    worker.interrupt();
  }
}
