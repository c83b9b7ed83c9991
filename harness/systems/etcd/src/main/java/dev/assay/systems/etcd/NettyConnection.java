package dev.assay.systems.etcd;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The {@link RawConnection} on real time. gRPC's own retries are off. */
final class NettyConnection implements RawConnection {
  private static final int LONGEST_MESSAGE = 16 << 20;

  /** A stream takes this many messages from its window before they are read. */
  private static final int READ_AHEAD = 64;

  private static final MethodDescriptor.Marshaller<byte[]> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
          return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream in) {
          try {
            return in.readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      };

  private final ManagedChannel connection;

  NettyConnection(NettyChannelBuilder builder) {
    connection =
        builder
            .proxyDetector(_ -> null)
            .disableRetry()
            .directExecutor()
            .flowControlWindow(WINDOW_BYTES)
            .maxInboundMessageSize(LONGEST_MESSAGE)
            .build();
  }

  private ClientCall<byte[], byte[]> start(
      String method, Consumer<byte[]> messages, Consumer<Status> end) {
    MethodDescriptor<byte[], byte[]> descriptor =
        MethodDescriptor.newBuilder(BYTES, BYTES)
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("etcdserverpb." + method)
            .build();
    ClientCall<byte[], byte[]> call = connection.newCall(descriptor, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            messages.accept(message);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            end.accept(status);
          }
        },
        new Metadata());
    call.request(READ_AHEAD);
    return call;
  }

  @Override
  public CompletableFuture<byte[]> call(String method, MessageLite request) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    ClientCall<byte[], byte[]> call =
        start(
            method,
            answer::complete,
            status -> answer.completeExceptionally(status.asRuntimeException()));
    call.sendMessage(request.toByteArray());
    call.halfClose();
    return answer;
  }

  @Override
  public CompletableFuture<?> download(
      String method, MessageLite request, Consumer<byte[]> answers) {
    CompletableFuture<Status> end = new CompletableFuture<>();
    ClientCall<byte[], byte[]> call =
        start(method, answers, status -> RawConnection.complete(end, status));
    call.request(Integer.MAX_VALUE - READ_AHEAD);
    call.sendMessage(request.toByteArray());
    call.halfClose();
    return end;
  }

  @Override
  public Duplex open(String method) {
    Queue<byte[]> unread = new ConcurrentLinkedQueue<>();
    AtomicBoolean ended = new AtomicBoolean();
    ClientCall<byte[], byte[]> call = start(method, unread::add, _ -> ended.set(true));
    return new Duplex() {
      @Override
      public void send(MessageLite message) {
        call.sendMessage(message.toByteArray());
      }

      @Override
      public byte @Nullable [] poll() {
        byte[] message = unread.poll();
        if (message != null) {
          call.request(1);
        }
        return message;
      }

      @Override
      public boolean isOver() {
        return ended.get() && unread.isEmpty();
      }
    };
  }

  @Override
  public void close() {
    connection.shutdownNow();
  }
}
