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
 * The sessions of one client at the ensembles: opens them, takes them up again, and sees that all
 * follow the same view. Whatever fails here ends the client's connection, and it comes again.
 */
final class Links {
  private static final int PAUSE_MILLIS = 25;
  private static final int PROOF_OVERHEAD = 32;
  private static final int SAVING_MILLIS = 1_000;

  /** While a view is put in force, its fences come one after the other. */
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

  /** Opens the client's session, or takes up all that belongs to it; without one it has expired. */
  CompletableFuture<Login> login(Login asked) {
    return open("that keeps the view", routing.firstServers, asked)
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
          require(answer, "cannot note a session");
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

  /** Nobody looks after a session at an ensemble that has left, and it may join again. */
  private CompletableFuture<Void> forgotten() {
    if (!entry.retain(view()::knows)) {
      return CompletableFuture.completedFuture(null);
    }
    return save().thenAccept(answer -> require(answer, "cannot forget a session"));
  }

  /**
   * One after the other. When one has expired, its nodes are gone, and so the whole session has:
   * the others are taken up all the same, to be ended.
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
          // What comes after that on this link sees all that the client has seen before.
          var _ = link.ask(OwnRequests.sync("/"));
          return follow(link).thenCompose(_ -> resume(left, alive));
        });
  }

  private CompletableFuture<Login> expired() {
    return end().thenCompose(_ -> gone(first().login()));
  }

  /**
   * Each ensemble ends its part of a session by its own clock. A client that hears that its session
   * has expired relies on its nodes being gone, so this fails as long as a part is left.
   */
  private CompletableFuture<Login> gone(Login session) {
    return glance("that keeps the view", routing.firstServers, OwnRequests.getData(RingNodes.VIEW))
        .thenCompose(stored -> {
          require(stored.error(), "the first ensemble keeps no view of a ring");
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
            throw new IllegalStateException("an expired session has yet to end at " + at.name());
          }
        });
  }

  /** One read in a new session, which sees all that was done before it was opened. */
  private CompletableFuture<Answer> glance(String ensemble, List<String> servers, byte[] read) {
    return open(ensemble, servers, Login.fresh(SAVING_MILLIS))
        .thenCompose(link -> {
          CompletableFuture<byte[]> answer = link.ask(read);
          var _ = link.ask(OwnRequests.closeSession());
          return answer.thenApply(Answer::of);
        });
  }

  /** Whether this link is needed still: an ensemble ends the connection of a session that ends. */
  boolean needs(Link link) {
    return !ending && links.containsValue(link);
  }

  /**
   * Closes all sessions, the client's own as the last one; gives the answer to that. Fails unless
   * all of the client's nodes are surely gone. The entry goes only if no move has added a session
   * to it.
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
            require(answer, "a session got a part while it ended");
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

  /** The link to an ensemble, where the client gets a session if it has none yet. */
  CompletableFuture<Link> to(Ensemble ensemble) {
    Link known = links.get(ensemble.name());
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    Login fresh = Login.fresh(first().login().timeoutMillis());
    return open(ensemble.name(), ensemble.servers(), fresh)
        .thenCompose(link -> {
          // From now on it is looked after, and nobody waits for it in vain.
          links.put(link.ensemble(), link);
          return named(link)
              .thenCompose(_ -> noted(link))
              .thenCompose(_ -> proven(link))
              .thenCompose(_ -> follow(link));
        });
  }

  /** Before anything is done in the new session it is known to whoever takes the client up. */
  private CompletableFuture<Void> noted(Link link) {
    entry.add(link.ensemble(), link.login());
    return save()
        .thenAccept(answer -> require(answer, "cannot note a session at " + link.ensemble()));
  }

  private CompletableFuture<byte[]> save() {
    String path = RingNodes.session(first().login().session());
    return first().ask(OwnRequests.setData(path, entry.write(), entryVersion++));
  }

  /** Whoever sees its nodes there is told the session that clients know. */
  private CompletableFuture<Void> named(Link link) {
    return link.ask(Changes.naming(first().login().session(), link.login().session()).frame())
        .thenAccept(answer ->
            require(
                Changes.Outcome.of(Answer.of(answer)).error(),
                "cannot name a session at " + link.ensemble()));
  }

  private CompletableFuture<Void> proven(Link link) {
    return Link.all(
        proofs.stream()
            .map(proof -> link.prove(proof).thenAccept(answer -> require(answer, "no such user"))));
  }

  /** Tells all ensembles, and those that the client comes to use, who it is. */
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

  /** Reads the view anew until all links follow it. */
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
                result.completeExceptionally(new IOException("not all ensembles follow the view"));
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
          require(frame, "the first ensemble keeps no view of a ring");
          return routing.view(Data.of(Answer.of(frame).body()).text());
        });
  }

  /** Whether all ensembles have this view already. */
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

  /** Sees whether the ensemble has this view, and hears when it has another one. */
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
      throw new IllegalStateException("%s: error %d".formatted(otherwise, error));
    }
  }

  Positions positions() {
    return entry.positions();
  }

  /** The same as {@link #close}, after what the next router wants to know was noted. */
  void leave() {
    if (ending || closed || first == null) {
      close();
      return;
    }
    ending = true;
    var _ = save().whenComplete((_, _) -> close());
    transport.after(SAVING_MILLIS, this::close);
  }

  /** Ends the connections; the sessions live until their time is over. */
  void close() {
    closed = true;
    opened.forEach(Link::close);
  }
}
