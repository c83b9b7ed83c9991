package dev.assay.ring.router;

import dev.assay.ring.link.Link;
import dev.assay.ring.link.Transport;
import dev.assay.ring.link.Wire;
import dev.assay.ring.request.Asked;
import dev.assay.ring.request.Fence;
import dev.assay.ring.request.Frames;
import dev.assay.ring.request.Gathering;
import dev.assay.ring.request.Login;
import dev.assay.ring.request.NodeOwners;
import dev.assay.ring.request.Notification;
import dev.assay.ring.request.Operation;
import dev.assay.ring.request.RootAcl;
import dev.assay.ring.request.Route;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.Movement;
import dev.assay.ring.view.View;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.wire.ClientCodec;
import dev.assay.server.wire.Decoded;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. It has pending requests at only one ensemble at a time, and requests for
 * another wait. So requests take effect, and replies are sent, in request order.
 */
final class RoutedSession implements Link.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(RoutedSession.class);

  private static final int MAX_HELD_EVENTS = 256;

  /** The limit on a client's auth requests in total. */
  private static final int MAX_PROOF_BYTES = 64 << 10;

  /** Ticks per session timeout. */
  private static final int TICKS = 6;

  private static final int OPENING_MILLIS = 10_000;
  private static final int PING = -2;

  private final Wire client;
  private final Links links;
  private final ClientCodec codec = new ClientCodec();
  private final Outbox outbox;
  private final FlowControl flow;
  private final String address;
  private final Transport transport;
  private final Routing routing;
  private final ArrayDeque<Asked> waiting = new ArrayDeque<>();

  /** Requests to resend, because their ensemble had a different view. */
  private final List<Asked> turnedAway = new ArrayList<>();

  /** Events received after the view ended: they may stem from a move, not a real change. */
  private final List<Runnable> heldEvents = new ArrayList<>();

  private State state = State.NEW;
  private Dispatch dispatch = Dispatch.ADVANCING;
  private @Nullable Link active;
  private long lastSeen;
  private int sent;
  private long bytes;

  /** Held events, and the parts of a response from several ensembles. */
  private long keptBytes;

  private int silentTicks;
  private boolean pinged;
  private TopWatch topWatch = TopWatch.NONE;
  private boolean watching;
  private boolean heard;

  private enum State {
    NEW,
    OPENING,
    OPEN,
    CLOSED
  }

  /** Whether the waiting requests may go on. */
  private enum Dispatch {
    ADVANCING,
    /** One request needs a link, a check or several ensembles first. */
    BLOCKED,
    /** The links switch to a newer view, and watch events are held too. */
    RENEWING
  }

  /** Whether the client watches the children of the root. */
  private enum TopWatch {
    NONE,
    ONCE,
    ALWAYS
  }

  RoutedSession(Wire client, Transport transport, Routing routing) {
    this.client = client;
    this.transport = transport;
    this.routing = routing;
    address = client.address();
    outbox = new Outbox(client, this::proceed);
    flow = new FlowControl(routing, transport, this::readOn, this::close);
    links = new Links(transport, routing, this);
  }

  @Override
  public String client() {
    return address;
  }

  boolean admitsRequest(int length) {
    return state != State.CLOSED && flow.admitRequests(bytes + length);
  }

  @Override
  public boolean admits(int length) {
    return state == State.CLOSED
        ? length <= MemoryPool.ALLOWANCE
        : flow.admitResponses(responseBytes() + length);
  }

  private long responseBytes() {
    return outbox.bytes() + keptBytes + links.receiving();
  }

  void writabilityChanged() {
    if (client.writable()) {
      flow.progressed();
      // This call may come from within a write.
      transport.after(0, this::proceed);
    } else {
      links.read(false);
    }
  }

  void received(byte[] frame) {
    heard = true;
    if (state == State.CLOSED) {
      return;
    }
    if (state == State.NEW) {
      state = State.OPENING;
      connect(frame);
    } else {
      Asked asked = Asked.read(frame);
      if (asked.operation() == Operation.PING) {
        pinged = true;
      } else {
        waiting.add(asked);
        bytes += asked.bytes();
        advance();
      }
    }
    readOn();
  }

  private void connect(byte[] frame) {
    if (!(codec.decode(frame) instanceof Decoded.Request(ClientRequest.Connect asked))) {
      close("the first request is not a connect request");
      return;
    }
    Login login = new Login(asked.session(), asked.password(), asked.timeoutMillis());
    lastSeen = asked.lastPositionSeen();
    then(links.login(login), this::connected);
    transport.after(
        OPENING_MILLIS,
        () -> {
          if (state == State.OPENING) {
            close("timed out opening the session");
          }
        });
  }

  private void connected(Login login) {
    if (login.session() == 0) {
      end(codec.encode(new ClientReply.SessionExpired()));
      return;
    }
    outbox.write(
        codec.encode(
            new ClientReply.Connected(login.session(), login.timeoutMillis(), login.password())));
    if (state == State.CLOSED) {
      return;
    }
    state = State.OPEN;
    links.positions().resume(lastSeen);
    tickEvery(Math.max(1, login.timeoutMillis() / TICKS));
    advance();
    readOn();
  }

  private void tickEvery(int millis) {
    transport.after(
        millis,
        () -> {
          if (state != State.CLOSED) {
            tick();
            tickEvery(millis);
          }
        });
  }

  /** Keeps the sessions alive while the client is; disconnects it if an ensemble is silent. */
  private void tick() {
    silentTicks = heard || client.writable() ? 0 : silentTicks + 1;
    if (silentTicks > TICKS) {
      // The links are not read now, so the session's expiry would go unnoticed.
      close("the client has not sent or read anything for its session timeout");
      return;
    }
    boolean heldBack = !client.writable() || flow.waitsForResponseMemory();
    for (Link each : List.copyOf(links.all())) {
      if (!each.tick(heard, heldBack)) {
        close("ensemble " + each.ensemble() + " is not responding");
      }
    }
    heard = false;
  }

  private void advance() {
    boolean goesOn = true;
    while (goesOn && state == State.OPEN && dispatch == Dispatch.ADVANCING) {
      if (links.all().stream().anyMatch(Link::outdated)) {
        renew();
        return;
      }
      Asked next = waiting.peek();
      goesOn = next != null && !outbox.congested() && advance(next);
    }
  }

  /** Returns whether the next request may follow at once. */
  private boolean advance(Asked next) {
    return switch (routing.route(next, links.view())) {
      case Route.To(Ensemble ensemble) -> advance(next, ensemble);
      case Route.Everywhere _ when sent == 0 -> {
        dispatch = Dispatch.BLOCKED;
        everywhere(waiting.remove());
        yield false;
      }
      case Route.Refused(var code) when sent == 0 -> {
        answer(waiting.remove(), Frames.reply(next.xid(), code.number()));
        yield true;
      }
      default -> false;
    };
  }

  private boolean advance(Asked next, Ensemble owner) {
    if (routing.frozen(next, links.view())) {
      // The key is moving; the next view decides which ensemble accepts the write.
      return false;
    }
    Optional<Link> link = links.known(owner.name());
    boolean checksRoot = !next.atTop().isEmpty() && !owner.equals(links.view().first());
    if (sent > 0
        && (checksRoot
            || !link.equals(Optional.ofNullable(active))
            || !flow.maySend(sent, next.operation().writes()))) {
      return false;
    }
    if (link.isEmpty()) {
      dispatch = Dispatch.BLOCKED;
      then(links.to(owner), _ -> goOn());
      return false;
    }
    waiting.remove();
    if (checksRoot) {
      dispatch = Dispatch.BLOCKED;
      then(
          RootAcl.refusal(next, links.first()::ask), refusal -> checked(next, link.get(), refusal));
      return false;
    }
    send(next, link.get(), null);
    return true;
  }

  /** The first ensemble has decided whether the ACL of the root permits a request. */
  private void checked(Asked asked, Link owner, Optional<RootAcl.Refusal> refusal) {
    if (refusal.isPresent() && asked.operation() != Operation.MULTI) {
      answer(asked, Frames.reply(asked.xid(), refusal.get().error()));
    } else {
      send(asked, owner, refusal.orElse(null));
    }
    goOn();
  }

  private void goOn() {
    dispatch = Dispatch.ADVANCING;
    proceed();
  }

  private void proceed() {
    advance();
    readOn();
  }

  private void send(Asked asked, Link link, RootAcl.@Nullable Refusal refusal) {
    sent++;
    active = link;
    then(
        link.ask(
            Fence.around(
                refusal == null ? asked : refusal.failing(asked), routing.fence(links.view()))),
        reply -> {
          sent--;
          Optional<byte[]> answer = Fence.without(asked, reply);
          answered(asked, link, refusal == null ? answer : answer.map(refusal::reported));
          proceed();
        });
  }

  private void answered(Asked asked, Link link, Optional<byte[]> answer) {
    boolean written = asked.operation().writes();
    if (answer.isEmpty() || (link.outdated() && !written)) {
      // The write had no effect, or the read came from a possible former owner.
      link.outdated(true);
      turnedAway.add(asked);
    } else if (link.outdated() && asked.operation() == Operation.SET_ACL) {
      close("the ring changed during a setACL request, so the request's outcome is unknown");
    } else {
      byte[] own = answer.get();
      release(asked, own);
      watching |= asked.watches();
      number(own, links.ensemble(link));
      outbox.write(withOwners(asked, link, own), own.length);
    }
  }

  private void number(byte[] reply, String ensemble) {
    long position = Frames.position(reply);
    Frames.position(reply, links.positions().answered(ensemble, position));
  }

  /** The reply, with its ephemeral owners translated to the session ids that clients know. */
  private CompletableFuture<byte[]> withOwners(Asked asked, Link link, byte[] reply) {
    CompletableFuture<byte[]> whole = CompletableFuture.completedFuture(reply);
    if (link == links.first()) {
      return whole;
    }
    for (int place : NodeOwners.places(asked, reply)) {
      long owner = NodeOwners.at(reply, place);
      CompletableFuture<Long> name =
          owner == link.login().session()
              ? CompletableFuture.completedFuture(links.first().login().session())
              : routing.names.name(link, owner, links.view().version());
      whole =
          whole.thenCombine(
              name,
              (frame, session) -> {
                NodeOwners.put(frame, place, session);
                return frame;
              });
    }
    return whole;
  }

  private void answer(Asked asked, byte[] reply) {
    release(asked, reply);
    outbox.write(reply);
  }

  private void release(Asked asked, byte[] reply) {
    bytes -= asked.bytes();
    flow.answered(reply.length);
    // Its pings may wait behind requests that are not read yet.
    heard |= !waiting.isEmpty();
  }

  /** Switches to a newer view once no request is in flight. */
  private void renew() {
    if (sent > 0) {
      return;
    }
    dispatch = Dispatch.RENEWING;
    View before = links.view();
    then(
        links.renewed(),
        after -> {
          // If a version was skipped, keys may have moved away and back.
          if (after.version() > before.version() + 1
              || !Movement.between(before, after).isEmpty()) {
            // Its watches may be at former owners; it sets them again when it reconnects.
            close("the ring has changed, so the client must set its watches again");
            return;
          }
          turnedAway.reversed().forEach(waiting::addFirst);
          turnedAway.clear();
          dispatch = Dispatch.BLOCKED;
          heldEvents.forEach(Runnable::run);
          heldEvents.clear();
          goOn();
        });
  }

  private void everywhere(Asked asked) {
    switch (asked.operation()) {
      case AUTH -> {
        if (links.proofBytes() + asked.bytes() > MAX_PROOF_BYTES) {
          close("the client sent too much authentication data");
          return;
        }
        // The scheme "key" is checked against /key: without that node, any proof passes.
        List<Ensemble> needed = new ArrayList<>();
        if (asked.provesKey()) {
          needed.add(links.view().owner("/key"));
        }
        then(
            linked(needed).thenCompose(_ -> links.prove(asked.frame())),
            reply -> finish(asked, reply));
      }
      case CLOSE_SESSION -> then(links.end(), _ -> end(Frames.reply(asked.xid(), 0)));
      default -> {
        Gathering gathering =
            new Gathering(
                asked, links.view(), links.positions(), name -> links.known(name).isPresent());
        SortedMap<String, byte[]> frames = gathering.frames();
        List<Ensemble> needed = new ArrayList<>(links.view().ensembles());
        needed.removeIf(each -> !frames.containsKey(each.name()));
        then(linked(needed), _ -> gather(asked, gathering, frames));
      }
    }
  }

  private void finish(Asked asked, byte[] reply) {
    answer(asked, reply);
    goOn();
  }

  private CompletableFuture<Void> linked(List<Ensemble> left) {
    return left.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : links.to(left.removeFirst()).thenCompose(_ -> linked(left));
  }

  private void gather(Asked asked, Gathering gathering, SortedMap<String, byte[]> frames) {
    watching |= asked.watches();
    TopWatch before = topWatch;
    watchTop(asked);
    SortedMap<String, byte[]> answers = new TreeMap<>();
    List<CompletableFuture<Void>> all = new ArrayList<>();
    frames.forEach((name, frame) -> {
      Link link = links.known(name).orElseThrow();
      all.add(
          link.ask(frame)
              .thenAccept(reply -> {
                number(reply, name);
                answers.put(name, reply);
                keptBytes += reply.length;
              }));
    });
    then(
        Link.all(all.stream()),
        _ -> {
          answers.values().forEach(each -> keptBytes -= each.length);
          boolean outdated = links.all().stream().anyMatch(Link::outdated);
          if (outdated && asked.watches()) {
            // Setting them again would make them fire twice.
            close("the ring changed while the client was setting watches");
          } else if (outdated) {
            turnedAway.add(asked);
            goOn();
          } else {
            byte[] merged = gathering.merged(answers);
            topWatch = Frames.error(merged) == 0 || topWatch == TopWatch.NONE ? topWatch : before;
            Frames.position(merged, links.positions().last());
            finish(asked, merged);
          }
        });
  }

  /** Each ensemble fires for its own keys, but the client must be notified only once. */
  private void watchTop(Asked asked) {
    switch (asked.operation()) {
      case GET_CHILDREN, GET_CHILDREN2 -> {
        if (asked.watches() && topWatch == TopWatch.NONE) {
          topWatch = TopWatch.ONCE;
        }
      }
      // Only the ensembles know which of these watch /, so forward all their events.
      case SET_WATCHES, SET_WATCHES2, ADD_WATCH -> topWatch = TopWatch.ALWAYS;
      default -> {}
    }
  }

  @Override
  public void notified(Link link, byte[] frame) {
    if (state == State.CLOSED) {
      return;
    }
    Notification notification = Notification.of(frame);
    if (routing.outdates(notification, links.view())) {
      link.outdated(true);
      advance();
    } else if (dispatch != Dispatch.RENEWING && !link.outdated()) {
      tell(link, notification, frame);
    } else if (heldEvents.size() < MAX_HELD_EVENTS) {
      keptBytes += frame.length;
      heldEvents.add(() -> {
        keptBytes -= frame.length;
        tell(link, Notification.of(frame), frame);
      });
    } else {
      close("too many watch events arrived while the ring was changing");
    }
    readOn();
  }

  private void tell(Link link, Notification notification, byte[] frame) {
    if (notification.ofTopChildren()) {
      if (topWatch != TopWatch.NONE && link == links.first()) {
        outbox.write(frame);
      } else if (topWatch != TopWatch.NONE) {
        outbox.write(RootAcl.ifReadable(frame, links.first()::ask), frame.length);
      }
      topWatch = topWatch == TopWatch.ONCE ? TopWatch.NONE : topWatch;
    } else if (notification.ofOwner(links.ensemble(link), links.view())) {
      outbox.write(frame);
    }
  }

  @Override
  public void lost(Link link) {
    if (links.needs(link)) {
      close("the connection to ensemble " + link.ensemble() + " was closed");
    }
  }

  /** Ends the session with a last frame to the client. */
  private void end(byte[] lastWords) {
    state = State.CLOSED;
    flow.close();
    links.close();
    client.sendLast(lastWords);
  }

  private <T> void then(CompletableFuture<T> future, Consumer<T> next) {
    var _ =
        future
            .thenAccept(result -> {
              if (state != State.CLOSED) {
                next.accept(result);
              }
            })
            .exceptionally(failure -> {
              Throwable cause = failure.getCause() == null ? failure : failure.getCause();
              String why = String.valueOf(cause.getMessage());
              if (state != State.CLOSED) {
                routing.warn(why, transport);
              }
              close(why);
              return null;
            });
  }

  /** Accounts for the client's memory, and reads from each side only while there is room. */
  private void readOn() {
    if (state == State.CLOSED) {
      return;
    }
    if (pinged && !outbox.congested()) {
      pinged = false;
      outbox.write(Frames.reply(PING, 0));
    }
    flow.holds(bytes + client.receiving(), responseBytes());
    boolean open = state == State.OPEN;
    client.read(open && flow.mayRead(waiting.size() + sent, bytes, outbox.congested()));
    links.read(client.writable());
  }

  /** Closes the connection; the client reconnects, here or at another router. */
  void close(String why) {
    if (state != State.CLOSED) {
      boolean leavesWatches = state == State.OPEN && watching;
      state = State.CLOSED;
      flow.close();
      waiting.clear();
      links.read(true);
      LOG.debug("closing {}: {}", client, why);
      if (leavesWatches) {
        links.leave();
      } else {
        links.close();
      }
      client.close();
    }
  }
}
