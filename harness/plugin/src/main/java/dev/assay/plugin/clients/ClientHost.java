package dev.assay.plugin.clients;

import dev.assay.core.run.ErrorText;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.clients.HostMessages.Kind;
import dev.assay.plugin.clients.HostMessages.Message;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The inside of a {@link ClientJvm}. It runs each request on a thread, and sends the reply. */
public final class ClientHost {
  private final Code code;
  private final Executor threads;
  private final OutputStream out;
  private final Map<Long, FutureTask<?>> running = new ConcurrentHashMap<>();

  /** By id. Only the thread that reads the requests uses the map. */
  private final Map<Long, CompletableFuture<OwnClient>> clients = new HashMap<>();

  /** The code that talks to the nodes. It is called from many threads, and may block. */
  public interface Code {
    @Nullable Object query(String name, List<?> arguments) throws Exception;

    OwnClient open(List<?> arguments) throws Exception;
  }

  ClientHost(Code code, Executor threads, OutputStream out) {
    this.code = code;
    this.threads = threads;
    this.out = out;
  }

  /** Serves on the standard streams. What the code prints goes to standard error. */
  @SuppressWarnings("SystemOut")
  public static void serve(Callable<Code> code, Executor threads) throws Exception {
    System.setOut(System.err);
    new ClientHost(code.call(), threads, new FileOutputStream(FileDescriptor.out)).serve(System.in);
  }

  /** Returns at the end of the input. */
  void serve(InputStream requests) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(requests));
    try {
      while (true) {
        accept(HostMessages.read(in));
      }
    } catch (EOFException _) {
      // The harness has no more requests.
    }
  }

  private void accept(Message request) {
    List<?> values = request.values();
    switch (request.kind()) {
      case QUERY ->
          start(request, () -> code.query(request.text(0), (List<?>) values.getLast()), () -> "");
      case OPEN -> open(request);
      case CALL -> call(request);
      case INTERRUPT -> {
        FutureTask<?> task = running.remove(request.id());
        var _ = task != null && task.cancel(true);
      }
      case CLOSE -> {
        var _ =
            Objects.requireNonNull(clients.remove(request.id()))
                .thenAcceptAsync(OwnCalls::close, threads);
      }
      case DONE, NOT_DONE, FAILED -> throw new IllegalArgumentException("a reply is no request");
    }
  }

  private void open(Message request) {
    CompletableFuture<OwnClient> client = new CompletableFuture<>();
    clients.put(request.id(), client);
    start(request, () -> client.complete(code.open(request.values())), () -> "");
  }

  private void call(Message request) {
    OperationClient client =
        OwnCalls.withOperations(
            Objects.requireNonNull(clients.get((Long) request.values().getFirst())).resultNow());
    String f = request.text(1);
    String key = request.text(2);
    List<?> values = request.values();
    // The patience of a blocking call stands between the key and the value.
    start(
        request,
        () ->
            values.size() > 4
                ? client.await(f, key, values.getLast(), Duration.ofMillis((Long) values.get(3)))
                : client.call(f, key, values.getLast()),
        () -> Objects.requireNonNullElse(client.answeredBy(), ""));
  }

  private void start(Message request, Callable<?> work, Supplier<String> answeredBy) {
    long id = request.id();
    FutureTask<Boolean> task = new FutureTask<>(() -> send(id, reply(id, work, answeredBy)), true);
    running.put(id, task);
    threads.execute(task);
  }

  /** Anything that the user's code throws becomes a reply. */
  @SuppressWarnings("CatchingUnchecked")
  private static Message reply(long id, Callable<?> work, Supplier<String> answeredBy) {
    try {
      try {
        Object result = work.call();
        return Message.of(Kind.DONE, id, answeredBy.get(), result);
      } catch (NotDoneException surely) {
        return Message.of(
            Kind.NOT_DONE, id, answeredBy.get(), surely.getMessage(), surely.statedAnswer());
      } catch (Exception e) {
        return Message.of(Kind.FAILED, id, answeredBy.get(), ErrorText.of(e));
      }
    } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError e) {
      return Message.of(Kind.FAILED, id, "", ErrorText.of(e));
    }
  }

  private void send(long id, Message reply) {
    running.remove(id);
    try {
      byte[] bytes = encoded(reply);
      synchronized (out) {
        out.write(bytes);
        out.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] encoded(Message reply) throws IOException {
    try {
      return HostMessages.bytes(reply);
    } catch (IOException | StackOverflowError e) {
      String why = "the client returned " + ErrorText.of(e);
      return HostMessages.bytes(Message.of(Kind.FAILED, reply.id(), "", why));
    }
  }
}
