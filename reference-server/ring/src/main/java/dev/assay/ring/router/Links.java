package dev.assay.ring.router;

import dev.assay.ring.link.Link;
import dev.assay.ring.link.Transport;
import dev.assay.ring.request.Changes;
import dev.assay.ring.request.Frames;
import dev.assay.ring.request.Login;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.request.OwnRequests.Data;
import dev.assay.ring.request.Positions;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.request.SessionEntry;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.CreateMode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Opens and resumes one client's sessions at the ensembles, and keeps them on the same view. Any
 * failure here closes the client's connection, and the client reconnects.
 */
final class Links {
  private static final int PAUSE_MILLIS = 25;
  private static final int PROOF_OVERHEAD = 32;
  private static final int SAVING_MILLIS = 1_000;

  /** Retries, because a new view's fences appear at one ensemble after another. */
  private static final int ATTEMPTS = 80;

  private final Transport transport;
  private final Routing routing;
  private final Link.Listener listener;
  private final TreeMap<String, Link> links = new TreeMap<>();
  private final List<byte[]> proofs = new ArrayList<>();
  private final List<Link> opened = new ArrayList<>();
  private @Nullable Link first;
  private @Nullable View view;
  private SessionEntry entry = new SessionEntry();
  private int entryVersion;
  private int proofBytes;
  private boolean ending;
  private boolean closed;

  Links(Transport transport, Routing routing, Link.Listener listener) {
    this.transport = transport;
    this.routing = routing;
    this.listener = listener;
  }

  /** The view that all links follow; there is one after {@link #login}. */
  View view() {
    return Objects.requireNonNull(view, "no view yet");
  }

  /** The link to the first ensemble, whose session is the client's. */
  Link first() {
    return Objects.requireNonNull(first, "no session yet");
  }

  Collection<Link> all() {
    return links.values();
  }

  long receiving() {
    long bytes = 0;
    for (Link each : opened) {
      bytes += each.receiving();
    }
    return bytes;
  }

  /** See {@link Link#read}. */
  void read(boolean on) {
    opened.forEach(each -> each.read(on));
  }

  /** The link to an ensemble, if the client has used it. */
  Optional<Link> known(String ensemble) {
    return Optional.ofNullable(links.get(ensemble));
  }

  String ensemble(Link link) {
    return link == first ? view().first().name() : link.ensemble();
  }

  /** Opens or resumes the client's session and its backing sessions; session 0 if expired. */
  CompletableFuture<Login> login(Login asked) {
    return open("#1", routing.firstServers, asked)
        .thenCompose(link -> {
          if (link.expired()) {
            return gone(asked);
          }
          first = link;
          return renewed().thenCompose(_ -> asked.session() == 0 ? begin() : resume());
        });
  }

  private CompletableFuture<Link> open(String ensemble, List<String> servers, Login login) {
    return Link.open(transport, routing.choice, ensemble, servers, login, listener)
        .thenApply(link -> {
          opened.add(link);
          if (closed) {
            link.close();
          }
          return link;
        });
  }

  private CompletableFuture<Login> begin() {
    Link home = first();
    entry.add(view().first().name(), home.login());
    String path = RingNodes.session(home.login().session());
    return home.ask(OwnRequests.create(path, entry.write(), CreateMode.EPHEMERAL))
        .thenApply(answer -> {
          require(answer, "cannot record a session");
          return home.login();
        });
  }

  private CompletableFuture<Login> resume() {
    Link home = first();
    return home.ask(OwnRequests.getData(RingNodes.session(home.login().session())))
        .thenCompose(frame -> {
          Answer answer = Answer.of(frame);
          if (answer.error() != 0) {
            return expired();
          }
          Data stored = Data.of(answer.body());
          entryVersion = stored.version();
          entry = SessionEntry.read(stored.text());
          SequencedMap<String, Login> others = entry.backings();
          others.remove(view().first().name());
          return forgotten().thenCompose(_ -> resume(others, true));
        });
  }

  /** Drops sessions at ensembles that have left: nothing renews them, and they may rejoin. */
  private CompletableFuture<Void> forgotten() {
    if (!entry.retain(view()::knows)) {
      return CompletableFuture.completedFuture(null);
    }
    return save().thenAccept(answer -> require(answer, "cannot remove a session"));
  }

  /**
   * Resumes the backing sessions in order. If one has expired, its nodes are gone and the whole
   * session has expired; the rest are still resumed, in order to close them.
   */
  private CompletableFuture<Login> resume(SequencedMap<String, Login> left, boolean alive) {
    if (left.isEmpty()) {
      return alive ? CompletableFuture.completedFuture(first().login()) : expired();
    }
    Map.Entry<String, Login> next = left.pollFirstEntry();
    Optional<Ensemble> ensemble = view().ensemble(next.getKey());
    if (ensemble.isEmpty()) {
      return resume(left, alive);
    }
    return open(next.getKey(), ensemble.get().servers(), next.getValue())
        .thenCompose(link -> {
          if (link.expired()) {
            return resume(left, false);
          }
          // Later requests on this link then see everything that the client has seen.
          var _ = link.ask(OwnRequests.sync("/"));
          return follow(link).thenCompose(_ -> resume(left, alive));
        });
  }

  private CompletableFuture<Login> expired() {
    return end().thenCompose(_ -> gone(first().login()));
  }

  /**
   * Fails while any backing session remains. Each ensemble expires sessions by its own clock, and a
   * client that is notified of expiry relies on its ephemeral nodes being gone.
   */
  private CompletableFuture<Login> gone(Login session) {
    return glance("#1", routing.firstServers, OwnRequests.getData(RingNodes.VIEW))
        .thenCompose(stored -> {
          require(stored.error(), "cannot read the ring's configuration from its first ensemble");
          List<Ensemble> all = routing.view(Data.of(stored.body()).text()).participants();
          return Link.all(all.stream().skip(1).map(each -> gone(session, each)));
        })
        .thenApply(_ -> Login.fresh(0));
  }

  private CompletableFuture<Void> gone(Login session, Ensemble at) {
    String part = RingNodes.partOf(session.session());
    return glance(at.name(), at.servers(), OwnRequests.getChildren(RingNodes.OWNERS))
        .thenAccept(list -> {
          if (list.error() == 0 && list.names().stream().anyMatch(name -> name.startsWith(part))) {
            throw new IllegalStateException(
                "an expired session is still open at ensemble " + at.name());
          }
        });
  }

  /** One read in a new session, which sees everything committed before it was opened. */
  private CompletableFuture<Answer> glance(String ensemble, List<String> servers, byte[] read) {
    return open(ensemble, servers, Login.fresh(SAVING_MILLIS))
        .thenCompose(link -> {
          CompletableFuture<byte[]> answer = link.ask(read);
          var _ = link.ask(OwnRequests.closeSession());
          return answer.thenApply(Answer::of);
        });
  }

  /** Whether losing this link is an error; ensembles disconnect sessions that close. */
  boolean needs(Link link) {
    return !ending && links.containsValue(link);
  }

  /**
   * Closes all sessions, the client's own last, and returns that reply. Fails unless all of its
   * ephemeral nodes are certainly gone. The entry is deleted only if no move added a session.
   */
  CompletableFuture<byte[]> end() {
    ending = true;
    Link home = first();
    CompletableFuture<Void> others =
        Link.all(view().participants().stream().skip(1).map(this::end));
    String path = RingNodes.session(home.login().session());
    return others
        .thenCompose(_ -> home.ask(OwnRequests.delete(path, entryVersion)))
        .thenCompose(answer -> {
          if (Frames.error(answer) != Code.NO_NODE.number()) {
            require(answer, "cannot close a session: a join or leave may be copying its znodes");
          }
          return ended(home);
        });
  }

  private CompletableFuture<byte[]> end(Ensemble ensemble) {
    Link known = links.get(ensemble.name());
    if (known != null) {
      return ended(known);
    }
    return entry
        .at(ensemble.name())
        .map(login -> open(ensemble.name(), ensemble.servers(), login).thenCompose(Links::ended))
        .orElseGet(() -> CompletableFuture.completedFuture(new byte[0]));
  }

  private static CompletableFuture<byte[]> ended(Link link) {
    return link.expired()
        ? CompletableFuture.completedFuture(new byte[0])
        : link.ask(OwnRequests.closeSession())
            .thenApply(answer -> {
              require(answer, "cannot end a session");
              return answer;
            });
  }

  /** The link to an ensemble; opens a backing session if the client has none there. */
  CompletableFuture<Link> to(Ensemble ensemble) {
    Link known = links.get(ensemble.name());
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    Login fresh = Login.fresh(first().login().timeoutMillis());
    return open(ensemble.name(), ensemble.servers(), fresh)
        .thenCompose(link -> {
          // From now on the link is ticked, so a silent server is detected.
          links.put(link.ensemble(), link);
          return named(link)
              .thenCompose(_ -> noted(link))
              .thenCompose(_ -> proven(link))
              .thenCompose(_ -> follow(link));
        });
  }

  /** Records the new session before it is used, so that any router can resume it. */
  private CompletableFuture<Void> noted(Link link) {
    entry.add(link.ensemble(), link.login());
    return save()
        .thenAccept(answer -> require(answer, "cannot record a session at " + link.ensemble()));
  }

  private CompletableFuture<byte[]> save() {
    String path = RingNodes.session(first().login().session());
    return first().ask(OwnRequests.setData(path, entry.write(), entryVersion++));
  }

  /** Records the client's session id there, for translating ephemeral owners. */
  private CompletableFuture<Void> named(Link link) {
    return link.ask(Changes.naming(first().login().session(), link.login().session()).frame())
        .thenAccept(answer ->
            require(
                Changes.Outcome.of(Answer.of(answer)).error(),
                "cannot register a session at " + link.ensemble()));
  }

  private CompletableFuture<Void> proven(Link link) {
    return Link.all(
        proofs.stream()
            .map(proof ->
                link.prove(proof).thenAccept(answer -> require(answer, "authentication failed"))));
  }

  /** Authenticates at all linked ensembles, and at those that are linked later. */
  CompletableFuture<byte[]> prove(byte[] proof) {
    proofs.add(proof);
    proofBytes += proof.length + PROOF_OVERHEAD;
    CompletableFuture<byte[]> answer = first().prove(proof);
    for (Link each : links.values()) {
      if (each != first) {
        answer =
            answer.thenCombine(
                each.prove(proof), (one, other) -> Frames.error(one) != 0 ? one : other);
      }
    }
    return answer;
  }

  int proofBytes() {
    return proofBytes;
  }

  /** Rereads the view until all links follow it. */
  CompletableFuture<View> renewed() {
    CompletableFuture<View> result = new CompletableFuture<>();
    renew(result, ATTEMPTS);
    return result;
  }

  private void renew(CompletableFuture<View> result, int left) {
    var _ =
        newest()
            .thenCompose(this::adopt)
            .whenComplete((all, failure) -> {
              if (failure != null) {
                result.completeExceptionally(failure);
              } else if (all) {
                result.complete(view());
              } else if (left == 0 || closed) {
                result.completeExceptionally(
                    new IOException("some ensembles lack the ring's current configuration"));
              } else {
                transport.after(PAUSE_MILLIS, () -> renew(result, left - 1));
              }
            });
  }

  private CompletableFuture<View> newest() {
    var _ = first().ask(OwnRequests.sync(RingNodes.VIEW));
    return first()
        .ask(OwnRequests.getData(RingNodes.VIEW))
        .thenApply(frame -> {
          require(frame, "cannot read the ring's configuration from its first ensemble");
          return routing.view(Data.of(Answer.of(frame).body()).text());
        });
  }

  /** Switches to the view; returns whether all linked ensembles have it already. */
  private CompletableFuture<Boolean> adopt(View newest) {
    view = newest;
    links.put(newest.first().name(), first());
    for (Link each : List.copyOf(links.values())) {
      if (newest.ensemble(ensemble(each)).isEmpty()) {
        links.remove(each.ensemble());
        each.close();
      }
    }
    return Link.all(List.copyOf(links.values()).stream().map(this::follow))
        .thenApply(_ -> links.values().stream().noneMatch(Link::outdated));
  }

  /** Checks that the ensemble has this view's fence, and watches it. */
  private CompletableFuture<Link> follow(Link link) {
    link.outdated(false);
    links.put(ensemble(link), link);
    return link.ask(OwnRequests.watch(RingNodes.fence(view().version())))
        .thenApply(answer -> {
          if (Frames.error(answer) != 0) {
            link.outdated(true);
          }
          return link;
        });
  }

  private static void require(byte[] answer, String otherwise) {
    require(Frames.error(answer), otherwise);
  }

  private static void require(int error, String otherwise) {
    if (error != 0) {
      throw new IllegalStateException(otherwise + ": " + Code.describe(error));
    }
  }

  Positions positions() {
    return entry.positions();
  }

  /** Saves the session entry for the next router, then calls {@link #close}. */
  void leave() {
    if (ending || closed || first == null) {
      close();
      return;
    }
    ending = true;
    var _ = save().whenComplete((_, _) -> close());
    transport.after(SAVING_MILLIS, this::close);
  }

  /** Closes the connections; the sessions live until they time out. */
  void close() {
    closed = true;
    opened.forEach(Link::close);
  }
}
