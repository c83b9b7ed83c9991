package dev.assay.systems.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.assay.core.machine.Machine;
import io.grpc.Status;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges gRPC messages with one member, below etcd's client library. The library resumes watches
 * and drops events that it has seen, and so hides what a member has sent.
 */
interface RawConnection {
  /** The bytes that a stream receives ahead of its reader: HTTP/2's usual window. */
  int WINDOW_BYTES = 65_535;

  /** A call that sends and receives any number of messages. */
  interface Duplex {
    void send(MessageLite message);

    /** The next message that has arrived, or null. The member must wait for unread ones. */
    byte @Nullable [] poll();

    /** Whether the call has ended, and all its messages were read. */
    boolean isOver();
  }

  /** {@code method} is a name such as {@code KV/Put}. An error is a gRPC status. */
  CompletableFuture<byte[]> call(String method, MessageLite request);

  /** The same, with the answer parsed. */
  default <T> CompletableFuture<T> call(String method, MessageLite request, Parser<T> parser) {
    return call(method, request)
        .thenCompose(bytes -> {
          try {
            return CompletableFuture.completedFuture(parser.parseFrom(bytes));
          } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(e);
          }
        });
  }

  /** Makes a call, and waits for its answer. */
  default <T> T ask(String method, MessageLite request, Parser<T> parser, Duration limit)
      throws IOException {
    return await(call(method, request, parser), limit);
  }

  /** The cause of the exception is the call's status, if it has ended. */
  static <T> T await(CompletableFuture<T> answer, Duration limit) throws IOException {
    try {
      return Machine.current().await(answer, limit);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      String detail = cause.getCause() == null ? "" : " (" + cause.getCause().getMessage() + ")";
      throw new IOException(cause.getMessage() + detail, cause);
    } catch (TimeoutException late) {
      throw new IOException("the member did not answer", late);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** False once it can make no more calls. */
  default boolean isUsable() {
    return true;
  }

  /** A call with one request and many answers. It completes if its status is OK. */
  CompletableFuture<?> download(String method, MessageLite request, Consumer<byte[]> answers);

  Duplex open(String method);

  /** Completes a {@link #download}. */
  static void complete(CompletableFuture<Status> end, Status status) {
    var _ =
        status.isOk()
            ? end.complete(status)
            : end.completeExceptionally(status.asRuntimeException());
  }

  /** Ends all calls. */
  void close();

  /** The connection on virtual time. */
  record OnWire(GrpcChannel channel) implements RawConnection {
    @Override
    public CompletableFuture<byte[]> call(String method, MessageLite request) {
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      var _ =
          channel.call(
              method,
              request.toByteArray(),
              answer::complete,
              status -> answer.completeExceptionally(status.asRuntimeException()));
      return answer;
    }

    @Override
    public CompletableFuture<?> download(
        String method, MessageLite request, Consumer<byte[]> answers) {
      CompletableFuture<Status> end = new CompletableFuture<>();
      var _ =
          channel.call(
              method, request.toByteArray(), answers::accept, status -> complete(end, status));
      return end;
    }

    @Override
    public Duplex open(String method) {
      Queue<byte[]> unread = new ArrayDeque<>();
      boolean[] ended = {false};
      GrpcChannel.Stream stream =
          channel.stream(method, unread::add, _ -> ended[0] = true, unread::isEmpty);
      return new Duplex() {
        @Override
        public void send(MessageLite message) {
          stream.send(message.toByteArray());
        }

        @Override
        public byte @Nullable [] poll() {
          byte[] message = unread.poll();
          stream.read();
          return message;
        }

        @Override
        public boolean isOver() {
          return ended[0] && unread.isEmpty();
        }
      };
    }

    @Override
    public boolean isUsable() {
      return channel.isUsable();
    }

    @Override
    public void close() {
      channel.close();
    }
  }
}
