package dev.assay.ring.router;

import dev.assay.ring.link.ServerChoice;
import dev.assay.ring.link.Transport;
import dev.assay.ring.link.Wire;
import dev.assay.ring.request.Asked;
import dev.assay.ring.request.Notification;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.request.Route;
import dev.assay.ring.view.View;
import dev.assay.ring.view.ViewText;
import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A router without its sockets: the state and the routing rules that its sessions share. */
public class Routing {
  /** A connection that sends nothing is closed after this time. */
  private static final int STRANGER_MILLIS = 10_000;

  private static final int MOST_WARNINGS = 1_000;

  final List<String> firstServers;
  final ServerChoice choice = new ServerChoice();
  final SessionNames names = new SessionNames();
  final MemoryPool requests;
  final MemoryPool responses;
  private final Consumer<String> warnings;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** Cached, so that the ring is computed once for all sessions. */
  private volatile Known last = new Known("", null);

  private record Known(String text, @Nullable View view) {}

  Routing(List<String> firstServers, long memoryBytes, Consumer<String> warnings) {
    requests = new MemoryPool(memoryBytes / 2);
    responses = new MemoryPool(memoryBytes / 2);
    this.firstServers = List.copyOf(firstServers);
    this.warnings = warnings;
  }

  /**
   * Creates a router with the given seeded bugs, if any. The servers and memory are as in {@code
   * RouterSettings}; {@code warnings} receives the reasons why clients are rejected.
   */
  public static Routing of(
      List<String> firstServers, long memoryBytes, Set<SeededBug> bugs, Consumer<String> warnings) {
    return bugs.isEmpty()
        ? new Routing(firstServers, memoryBytes, warnings)
        : new FaultyRouting(firstServers, memoryBytes, warnings, bugs);
  }

  public Wire.Receiver accept(Transport transport) {
    return new Accepted(transport);
  }

  /** Throws {@link IllegalArgumentException} for a malformed view. */
  final View view(String text) {
    Known known = last;
    if (known.view != null && known.text.equals(text)) {
      return known.view;
    }
    View read = ViewText.read(text);
    last = new Known(text, read);
    return read;
  }

  /** Logs each reason at most once a minute, so that clients that retry do not fill the log. */
  final void warn(String reason, Transport clock) {
    if (warned.size() < MOST_WARNINGS && warned.add(reason)) {
      warnings.accept("rejecting clients: " + reason + " (repeats are suppressed for one minute)");
      clock.after(60_000, () -> warned.remove(reason));
    }
  }

  Route route(Asked asked, View view) {
    return Route.of(asked, view);
  }

  /** Whether a request waits for the next view, since it would change what is being copied. */
  boolean frozen(Asked asked, View view) {
    return asked.operation().writes() && asked.paths().stream().anyMatch(view::moves);
  }

  /** The node without which an ensemble refuses a write. */
  String fence(View view) {
    return RingNodes.fence(view.version());
  }

  /** Whether the ensemble's later replies may concern keys that it no longer owns. */
  boolean outdates(Notification notification, View view) {
    return notification.ends(view);
  }

  private final class Accepted implements Wire.Receiver {
    private final Transport transport;
    private @Nullable RoutedSession session;
    private boolean introduced;

    Accepted(Transport transport) {
      this.transport = transport;
    }

    @Override
    public void opened(Wire wire) {
      session = new RoutedSession(wire, transport, Routing.this);
      transport.after(
          STRANGER_MILLIS,
          () -> {
            if (!introduced) {
              closed("the client sent no request");
            }
          });
    }

    @Override
    public boolean admits(int bytes) {
      return Objects.requireNonNull(session).admitsRequest(bytes);
    }

    @Override
    public void received(byte[] frame) {
      introduced = true;
      Objects.requireNonNull(session).received(frame);
    }

    @Override
    public void writabilityChanged() {
      Objects.requireNonNull(session).writabilityChanged();
    }

    @Override
    public void closed(String why) {
      if (session != null) {
        session.close(why);
      }
    }
  }
}
