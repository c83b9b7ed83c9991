package dev.assay.ring.link;

import dev.assay.ring.request.Frames;
import dev.assay.ring.request.Login;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A session at an ensemble, connected to one server. Confined to the transport's thread. */
public final class Link {
  /** After a slower login, other links try another server first. */
  private static final int SLOW_MILLIS = 400;

  /** A server that accepts the connection and stays silent this long has no leader. */
  private static final int LOGIN_MILLIS = 3_000;

  private static final int LOGIN_BYTES = 1_024;
  private static final int NOTIFICATION = -1;
  private static final int PING = -2;
  private static final int AUTH = -4;
  private static final byte[] PING_FRAME = new ByteWriter().int32(PING).int32(11).toBytes();

  /** The server is considered dead after this many silent ticks. */
  private static final int SILENT_TICKS = 3;

  private final String ensemble;
  private final Wire wire;
  private final Runnable doubt;
  private final Listener listener;
  private final Login login;
  private final ArrayDeque<CompletableFuture<byte[]>> expected = new ArrayDeque<>();
  private final ArrayDeque<CompletableFuture<byte[]>> proofs = new ArrayDeque<>();
  private boolean outdated;
  private boolean open = true;
  private boolean pinged;
  private boolean sent;
  private int silentTicks;

  public interface Listener {
    /** The address of the client for which a router opens the link; null for a command. */
    default @Nullable String client() {
      return null;
    }

    /** Whether there is memory for a frame of this size; see {@link Wire.Receiver#admits}. */
    default boolean admits(int bytes) {
      return true;
    }

    /** A watch fired. */
    default void notified(Link link, byte[] frame) {}

    /** The connection ended unexpectedly; the session may still be alive. */
    default void lost(Link link) {}
  }

  private Link(String ensemble, Wire wire, Runnable doubt, Login login, Listener listener) {
    this.ensemble = ensemble;
    this.wire = wire;
    this.doubt = doubt;
    this.login = login;
    this.listener = listener;
  }

  /**
   * Opens or resumes a session at the first server (host:port) that answers; fails if none does. If
   * the session has expired, the link's login has session 0.
   */
  public static CompletableFuture<Link> open(
      Transport transport,
      ServerChoice choice,
      String ensemble,
      List<String> servers,
      Login login,
      Listener listener) {
    CompletableFuture<Link> opened = new CompletableFuture<>();
    new Opening(transport, choice, ensemble, login, listener, opened)
        .tryFirst(choice.order(servers), "no servers");
    return opened;
  }

  public String ensemble() {
    return ensemble;
  }

  public Login login() {
    return login;
  }

  public boolean expired() {
    return login.session() == 0;
  }

  /** Whether the ensemble has moved to a different view than the client's requests use. */
  public boolean outdated() {
    return outdated;
  }

  public void outdated(boolean now) {
    outdated = now;
  }

  /** See {@link Wire#receiving}. */
  public int receiving() {
    return wire.receiving();
  }

  /** Replies come in request order; when the connection ends, all pending ones fail. */
  public CompletableFuture<byte[]> ask(byte[] frame) {
    return send(frame, expected);
  }

  /** Sends an auth request, whose reply may come out of order. */
  public CompletableFuture<byte[]> prove(byte[] frame) {
    return send(frame, proofs);
  }

  public static CompletableFuture<Void> all(Stream<? extends CompletableFuture<?>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<byte[]> send(
      byte[] frame, ArrayDeque<CompletableFuture<byte[]>> answers) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    if (open) {
      answers.add(answer);
      sent = true;
      wire.send(frame);
    } else {
      answer.completeExceptionally(new IOException("the connection was closed"));
    }
    return answer;
  }

  /**
   * Called every sixth of the session timeout; returns whether the server still responds. The
   * session is kept alive only if {@code clientAlive}: the client has sent something since. {@code
   * heldBack} means that the router is not reading the link, so silence is ignored.
   */
  public boolean tick(boolean clientAlive, boolean heldBack) {
    boolean waiting = pinged || !expected.isEmpty() || !proofs.isEmpty();
    silentTicks = waiting && !heldBack ? silentTicks + 1 : 0;
    if (clientAlive && !sent && (!pinged || heldBack)) {
      pinged = true;
      wire.send(PING_FRAME);
    }
    sent = false;
    if (silentTicks >= SILENT_TICKS) {
      doubt.run();
    }
    return open && silentTicks <= SILENT_TICKS;
  }

  /** Resumes or pauses reading; while paused, TCP applies backpressure to the ensemble. */
  public void read(boolean on) {
    wire.read(on);
  }

  /** Closes the connection; the session lives until it times out. */
  public void close() {
    open = false;
    wire.close();
  }

  private void received(byte[] frame) {
    silentTicks = 0;
    switch (new ByteReader(frame).int32()) {
      case NOTIFICATION -> listener.notified(this, frame);
      case PING -> pinged = false;
      case AUTH -> answered(proofs, frame);
      default -> answered(expected, frame);
    }
  }

  private void answered(ArrayDeque<CompletableFuture<byte[]>> answers, byte[] frame) {
    CompletableFuture<byte[]> next = answers.poll();
    if (next == null || frame.length < Frames.REPLY_HEADER) {
      close();
    } else {
      next.complete(frame);
    }
  }

  private void ended() {
    open = false;
    IOException why = new IOException("lost the connection to ensemble " + ensemble);
    // Notify the listener first, so that it does not take the failures below for replies.
    listener.lost(this);
    List.copyOf(expected).forEach(each -> each.completeExceptionally(why));
    List.copyOf(proofs).forEach(each -> each.completeExceptionally(why));
    expected.clear();
    proofs.clear();
  }

  /** Tries the servers in order. */
  private record Opening(
      Transport transport,
      ServerChoice choice,
      String ensemble,
      Login login,
      Listener listener,
      CompletableFuture<Link> opened) {
    void tryFirst(List<String> servers, String lastFailure) {
      if (servers.isEmpty()) {
        opened.completeExceptionally(
            new IOException(
                "cannot reach any server of ensemble %s: %s".formatted(ensemble, lastFailure)));
        return;
      }
      Attempt attempt = new Attempt(servers);
      transport.dial(servers.getFirst(), attempt);
      attempt.unlessAnswered(SLOW_MILLIS, attempt::doubt);
    }

    /** The connection to the first remaining server; becomes the link after the login. */
    private final class Attempt implements Wire.Receiver {
      private final List<String> servers;
      private @Nullable Wire wire;
      private @Nullable Link link;

      Attempt(List<String> servers) {
        this.servers = servers;
      }

      private void doubt() {
        choice.doubt(servers.getFirst(), transport);
      }

      private void unlessAnswered(long millis, Runnable task) {
        transport.after(
            millis,
            () -> {
              if (link == null) {
                task.run();
              }
            });
      }

      @Override
      public void opened(Wire connected) {
        wire = connected;
        connected.send(login.frame(listener.client()));
        unlessAnswered(LOGIN_MILLIS, connected::close);
      }

      @Override
      public boolean admits(int bytes) {
        return link == null ? bytes <= LOGIN_BYTES : listener.admits(bytes);
      }

      @Override
      public void received(byte[] frame) {
        if (link != null) {
          link.received(frame);
          return;
        }
        Login answer = Login.answered(frame);
        link = new Link(ensemble, Objects.requireNonNull(wire), this::doubt, answer, listener);
        opened.complete(link);
      }

      @Override
      public void closed(String why) {
        if (link == null) {
          tryFirst(servers.subList(1, servers.size()), why);
        } else {
          link.ended();
        }
      }
    }
  }
}
