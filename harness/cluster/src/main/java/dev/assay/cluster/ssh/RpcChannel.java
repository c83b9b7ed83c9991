package dev.assay.cluster.ssh;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.MonotonicClock;
import dev.assay.core.run.ErrorText;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remote procedure calls in both directions over a pair of streams. A frame is a length and a JSON
 * message; an empty frame is a heartbeat. Calls run concurrently, and block until they are answered
 * or the channel closes. Every remote method must declare {@code IOException}.
 */
final class RpcChannel {
  /** The channel closes if the other side is silent for this long. */
  static final Duration SILENCE = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(RpcChannel.class);
  private static final Duration CALL_LIMIT = Duration.ofMinutes(30);
  private static final int MOST_FRAME_BYTES = 16 << 20;
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();

  /** A request, or a reply if {@code method} is empty. */
  private record Message(long id, String method, JsonNode body, String error) {}

  private record Handler(Object target, Method method) {}

  private final DataInputStream in;
  private final DataOutputStream out;
  private final Duration silence;
  private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<Message>> pending = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();

  /** Holds at most one frame for each call in progress. */
  private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("rpc").factory());
  private final CompletableFuture<String> closed = new CompletableFuture<>();
  private volatile long heard = MonotonicClock.nanos();

  RpcChannel(InputStream in, OutputStream out, Duration silence) {
    this.in = new DataInputStream(new BufferedInputStream(in));
    this.out = new DataOutputStream(new BufferedOutputStream(out));
    this.silence = silence;
  }

  /** Answers the calls of an interface with {@code target}, in place of any earlier one. */
  <T> void serve(Class<T> type, T target) {
    for (Method method : type.getMethods()) {
      handlers.put(name(method), new Handler(target, method));
    }
  }

  private static String name(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }

  /** The other side's implementation of an interface. */
  <T> T remote(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) ->
                method.getDeclaringClass() == Object.class
                    ? method.invoke(this, arguments)
                    : call(method, arguments == null ? List.of() : List.of(arguments))));
  }

  void start() {
    threads.execute(this::read);
    threads.execute(this::write);
    watch();
  }

  /** Completes with the reason when the channel has closed. */
  CompletableFuture<String> closed() {
    return closed;
  }

  /** The time since the last frame arrived. */
  Duration silent() {
    return Duration.ofNanos(MonotonicClock.nanos() - heard);
  }

  void close(String why) {
    if (closed.complete(why)) {
      pending.values().forEach(reply -> reply.complete(failure(0, lost())));
    }
  }

  private String lost() {
    return "the SSH connection is lost: " + closed.getNow("");
  }

  private static Message failure(long id, String error) {
    return new Message(id, "", JSON.nullNode(), error);
  }

  private @Nullable Object call(Method method, List<Object> arguments) throws IOException {
    long id = ids.incrementAndGet();
    CompletableFuture<Message> reply = new CompletableFuture<>();
    pending.put(id, reply);
    try {
      if (closed.isDone()) {
        throw new IOException(lost());
      }
      send(new Message(id, name(method), JSON.valueToTree(arguments), ""));
      Message answer = reply.get(CALL_LIMIT.toSeconds(), TimeUnit.SECONDS);
      if (!answer.error().isEmpty()) {
        throw new IOException(answer.error());
      }
      return method.getReturnType() == void.class
          ? null
          : JSON.treeToValue(answer.body(), JSON.constructType(method.getGenericReturnType()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("no answer to " + name(method), e);
    } finally {
      pending.remove(id);
    }
  }

  private void send(Message message) {
    outgoing.add(JSON.writeValueAsBytes(message));
  }

  private void answer(Message request) {
    try {
      Handler handler = Objects.requireNonNull(handlers.get(request.method()), request.method());
      Type[] types = handler.method().getGenericParameterTypes();
      Object[] arguments = new Object[types.length];
      Arrays.setAll(
          arguments, at -> JSON.treeToValue(request.body().get(at), JSON.constructType(types[at])));
      Object result = handler.method().invoke(handler.target(), arguments);
      send(new Message(request.id(), "", JSON.valueToTree(result), ""));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      Throwable cause = e instanceof InvocationTargetException call ? call.getTargetException() : e;
      boolean plain =
          cause.getClass() == IOException.class || cause instanceof EnvironmentException;
      send(failure(request.id(), plain ? ErrorText.message(cause) : ErrorText.of(cause)));
    }
  }

  private void read() {
    try {
      while (!closed.isDone()) {
        int length = in.readInt();
        if (length < 0 || length > MOST_FRAME_BYTES) {
          throw new IOException("invalid RPC frame length: " + length);
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        heard = MonotonicClock.nanos();
        if (length > 0) {
          dispatch(JSON.readValue(frame, Message.class));
        }
      }
    } catch (IOException | RuntimeException e) {
      close(e instanceof EOFException ? "the other end closed it" : ErrorText.of(e));
    }
  }

  private void dispatch(Message message) {
    if (message.method().isEmpty()) {
      Optional.ofNullable(pending.get(message.id())).ifPresent(reply -> reply.complete(message));
    } else {
      threads.execute(() -> answer(message));
    }
  }

  private void write() {
    try (out) {
      while (!closed.isDone()) {
        byte[] frame = outgoing.poll(silence.toMillis() / 30, TimeUnit.MILLISECONDS);
        out.writeInt(frame == null ? 0 : frame.length);
        out.write(frame == null ? new byte[0] : frame);
        out.flush();
      }
    } catch (IOException | InterruptedException e) {
      LOG.debug("cannot write to the SSH connection: {}", e.toString());
      close("a write to it failed");
    }
  }

  /** Runs apart from the reader and the writer, which both block if packets are dropped. */
  private void watch() {
    Duration left = silence.minus(silent());
    if (!left.isPositive()) {
      close("no answer for " + silence.toSeconds() + " s");
    } else if (!closed.isDone()) {
      CompletableFuture.delayedExecutor(left.toNanos(), TimeUnit.NANOSECONDS, threads)
          .execute(this::watch);
    }
  }
}
