package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.run.ErrorText;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls etcd's gRPC services over one HTTP/2 connection of a virtual {@link Machine}, whose threads
 * never run at once. A call sends one message, a stream any number, and both may receive several.
 * Netty speaks the protocol on an embedded channel, which has no thread and no socket.
 */
final class GrpcChannel {
  /** A flag and a length precede each message. */
  private static final int PREFIX_BYTES = 5;

  private static final int READ_BYTES = 16 << 10;
  static final int WINDOW_BYTES = 1 << 30;
  private static final int LONGEST_MESSAGE = 16 << 20;
  private static final int CONNECT_MILLIS = 2_500;

  /** A refused connection is reported after this time, as the library would keep trying. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  private static final Status RESET =
      Status.UNAVAILABLE.withDescription("the member reset the call");

  private final Machine machine = Machine.current();
  private final String address;
  private final Handshake handshake;
  private final Login login;
  private final Map<Integer, Pending> calls = new TreeMap<>();
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Http2ConnectionHandler http;
  private final ChannelHandlerContext context;

  /** What Netty has decoded. Callbacks may wait or make calls, so none runs inside Netty. */
  private final Queue<Event> events = new ArrayDeque<>();

  private final Machine.Task reader;
  private @Nullable OutputStream out;
  private @Nullable Status broken;
  private int lastStream = -1;

  private interface Event {
    void deliver() throws IOException;
  }

  interface Receiver {
    void take(byte[] message) throws IOException;
  }

  /** The sending side of a stream. */
  interface Stream {
    void send(byte[] message);

    /** Call after reading a message, to let the member send more. */
    void read();
  }

  /** {@code drained} is whether the messages so far have been read. */
  private record Pending(
      Receiver messages, Consumer<Status> end, BooleanSupplier drained, ByteBuf bytes) {}

  /** Adds TLS to a connected socket, if the member needs it. */
  interface Handshake {
    Socket on(Socket plain) throws IOException;
  }

  /**
   * Connects in the background. {@code receiveWindow} is how many bytes each call receives ahead of
   * its reader.
   */
  GrpcChannel(String address, Handshake handshake, Login login, int receiveWindow) {
    this.address = address;
    this.handshake = handshake;
    this.login = login;
    Frames frames = new Frames();
    http =
        new Http2ConnectionHandlerBuilder()
            .server(false)
            .initialSettings(new Http2Settings().initialWindowSize(receiveWindow))
            .frameListener(frames)
            .build();
    http.connection().addListener(frames);
    channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
    context = channel.pipeline().addLast(http).context(http);
    try {
      Http2Stream all = http.connection().connectionStream();
      http.decoder().flowController().incrementWindowSize(all, WINDOW_BYTES);
    } catch (Http2Exception e) {
      throw new IllegalStateException(e);
    }
    reader = machine.start(this::read);
  }

  /** {@code end} gets the call's status, whatever it is. Returns what cancels the call. */
  Runnable call(String method, byte[] request, Receiver messages, Consumer<Status> end) {
    int stream = start(method, new Pending(messages, end, () -> true, Unpooled.buffer()));
    send(stream, request, true);
    return () -> {
      if (calls.remove(stream) != null) {
        var _ = http.resetStream(context, stream, Http2Error.CANCEL.code(), context.newPromise());
        flush();
      }
    };
  }

  /** The member gets no more room for messages until those that it has sent are {@code drained}. */
  Stream stream(String method, Receiver messages, Consumer<Status> end, BooleanSupplier drained) {
    int stream = start(method, new Pending(messages, end, drained, Unpooled.buffer()));
    flush();
    return new Stream() {
      @Override
      public void send(byte[] message) {
        GrpcChannel.this.send(stream, message, false);
      }

      @Override
      public void read() {
        makeRoom(stream);
        flush();
      }
    };
  }

  private int start(String method, Pending call) {
    lastStream += 2;
    int stream = lastStream;
    if (broken != null) {
      call.end.accept(broken);
      return stream;
    }
    String token = login.tokenFor(method);
    Consumer<Status> noted = status -> login.ended(token, status);
    calls.put(
        stream, new Pending(call.messages, noted.andThen(call.end), call.drained, call.bytes));
    Http2Headers headers =
        new DefaultHttp2Headers()
            .method("POST")
            .scheme("http")
            .path(method.startsWith("/") ? method : "/etcdserverpb." + method)
            .authority(address)
            .set("content-type", "application/grpc");
    if (!token.isEmpty()) {
      headers.set(Login.HEADER, token);
    }
    Throwable refusal =
        http.encoder()
            .writeHeaders(context, stream, headers, 0, false, context.newPromise())
            .cause();
    if (refusal != null) {
      end(stream, Status.UNAVAILABLE.withDescription(ErrorText.of(refusal)));
    }
    return stream;
  }

  private void send(int stream, byte[] message, boolean last) {
    if (calls.containsKey(stream)) {
      ByteBuf data = Unpooled.buffer().writeByte(0).writeInt(message.length).writeBytes(message);
      var _ = http.encoder().writeData(context, stream, data, 0, last, context.newPromise());
      flush();
    }
  }

  private void makeRoom(int stream) {
    Pending call = calls.get(stream);
    Http2Stream open = http.connection().stream(stream);
    if (call != null && open != null && call.drained.getAsBoolean()) {
      var control = http.decoder().flowController();
      try {
        control.consumeBytes(open, control.unconsumedBytes(open));
      } catch (Http2Exception e) {
        fail(e);
      }
    }
  }

  private void flush() {
    if (out == null) {
      return;
    }
    var _ = channel.flush();
    var bytes = new ByteArrayOutputStream();
    while (channel.readOutbound() instanceof ByteBuf part) {
      bytes.writeBytes(ByteBufUtil.getBytes(part));
      part.release();
    }
    try {
      if (bytes.size() > 0) {
        bytes.writeTo(out);
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  private void read() {
    try (Socket plain = Sockets.connect(address, CONNECT_MILLIS)) {
      Socket socket = handshake.on(plain);
      plain.setSoTimeout(0);
      out = socket.getOutputStream();
      InputStream in = socket.getInputStream();
      byte[] bytes = new byte[READ_BYTES];
      while (broken == null) {
        flush();
        int length = channel.isOpen() ? in.read(bytes) : -1;
        if (length < 0) {
          throw new IOException("the connection has ended");
        }
        channel.writeInbound(Unpooled.copiedBuffer(bytes, 0, length));
        while (!events.isEmpty()) {
          events.remove().deliver();
        }
      }
    } catch (IOException e) {
      if (out == null) {
        machine.after(PAUSE, () -> fail(e));
      } else {
        fail(e);
      }
    }
  }

  private final class Frames extends Http2EventAdapter {
    @Override
    public int onDataRead(
        ChannelHandlerContext ignored, int stream, ByteBuf data, int padding, boolean last) {
      byte[] payload = ByteBufUtil.getBytes(data);
      events.add(() -> data(stream, payload));
      return padding;
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext ignored,
        int stream,
        Http2Headers fields,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean last) {
      events.add(() -> trailers(stream, fields));
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      events.add(() -> end(stream.id(), RESET));
    }
  }

  private void data(int stream, byte[] payload) throws IOException {
    Pending call = calls.get(stream);
    if (call == null) {
      return;
    }
    ByteBuf all = call.bytes.discardReadBytes().writeBytes(payload);
    if (all.readableBytes() > LONGEST_MESSAGE) {
      throw new IOException("the member's message is too long");
    }
    while (all.isReadable(PREFIX_BYTES)
        && all.readableBytes() - PREFIX_BYTES >= all.getUnsignedInt(all.readerIndex() + 1)) {
      call.messages.take(ByteBufUtil.getBytes(all.readSlice(all.skipBytes(1).readInt())));
    }
    makeRoom(stream);
  }

  private void trailers(int stream, Http2Headers fields) {
    Integer code = fields.getInt("grpc-status");
    if (code != null) {
      String text = fields.get("grpc-message", "").toString().replace("+", "%2B");
      text = text.replaceAll("%(?!\\p{XDigit}{2})", "%25");
      end(
          stream,
          Status.fromCodeValue(code)
              .withDescription(URLDecoder.decode(text, StandardCharsets.UTF_8)));
    }
  }

  private void end(int stream, Status status) {
    Pending call = calls.remove(stream);
    if (call != null) {
      call.end.accept(status);
    }
  }

  private void fail(Exception cause) {
    Status status = Status.UNAVAILABLE.withDescription(ErrorText.of(cause));
    broken = broken == null ? status : broken;
    List.copyOf(calls.keySet()).forEach(stream -> end(stream, status));
  }

  /** Whether it is intact, and belongs to the caller's run. */
  boolean isUsable() {
    return broken == null && machine.equals(Machine.current());
  }

  void close() {
    reader.interrupt();
  }
}
