package dev.assay.ring.admin;

import dev.assay.ring.admin.Subtree.Exported;
import dev.assay.ring.request.Changes;
import dev.assay.ring.request.Login;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.request.OwnRequests.Data;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.request.SessionEntry;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Code;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates ephemeral nodes at their next owner on behalf of their sessions. A client without a
 * session there gets one, which its router later resumes.
 */
final class Ephemerals {
  /** A reconnecting client takes its session from this command, which must then retake it. */
  private static final int ATTEMPTS = 10;

  private final Ensembles ensembles;
  private final View view;
  private final Map<String, EnsembleClient> opened = new TreeMap<>();

  /** Read once, after the freeze: no later session has a node that moves. */
  private @Nullable Map<String, String> frozenOwners;

  /** A client's session entry at the first ensemble, with its data version. */
  private record Stored(String path, int version, SessionEntry entry) {}

  Ephemerals(Ensembles ensembles, View view) {
    this.ensembles = ensembles;
    this.view = view;
  }

  /**
   * Drops stale backing sessions at a joining ensemble, left by a previous attempt or membership.
   * They own nothing and no router keeps them alive, so their expiry must not end client sessions.
   */
  void forgetParts(Ensemble joining) {
    for (Map.Entry<String, String> part : owners().entrySet()) {
      if (part.getKey().startsWith(joining.name() + " ")) {
        forgetPart(part.getValue(), joining);
      }
    }
  }

  private void forgetPart(String path, Ensemble joining) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Stored stored = stored(path).orElse(null);
      if (stored == null || !stored.entry.retain(name -> !name.equals(joining.name()))) {
        return;
      }
      // The router may write the entry too; the next read shows which write won.
      Changes changes = Changes.within(view.version());
      changes.setData(path, stored.entry.write(), stored.version);
      EnsembleClient first = ensembles.at(view.first());
      int error = Changes.Outcome.of(first.ask(changes.frame())).error();
      if (error != 0 && error != Code.BAD_VERSION.number() && error != Code.NO_NODE.number()) {
        throw first.failed("remove a session at " + joining.name(), error);
      }
    }
    throw new RingException(
        "cannot update " + path + ": it keeps changing, or another ring command has taken over");
  }

  /** Copies nothing if the node's session has ended. */
  void copy(Exported moving, Ensemble from, Ensemble to) {
    if (frozenOwners == null) {
      frozenOwners = owners();
    }
    String entry = frozenOwners.get(from.name() + " " + moving.node().ephemeralOwner());
    if (entry != null) {
      copyInSession(moving, to, entry);
    }
  }

  /**
   * A session whose backing session at the leaving ensemble has expired has lost nodes and must
   * end. Its router cannot detect that once the ensemble is gone, so its entry is deleted here.
   */
  void expireIncomplete(Ensemble leaving) {
    Map<String, String> parts = owners();
    EnsembleClient there = ensembles.at(leaving);
    there.sync(RingNodes.OWNERS);
    Set<String> alive = new TreeSet<>(there.children("sessions", RingNodes.OWNERS));
    parts.forEach((part, entry) -> {
      String[] words = part.split(" ", -1);
      if (words[0].equals(leaving.name())
          && !alive.contains(Long.toHexString(Long.parseLong(words[1])))) {
        FencedBatch batch = new FencedBatch(ensembles.at(view.first()), view.version());
        batch.delete(entry);
        boolean _ = batch.finish();
      }
    });
  }

  /** Maps each backing session, as "ensemble id", to the path of its session entry. */
  private Map<String, String> owners() {
    EnsembleClient first = ensembles.at(view.first());
    first.sync(RingNodes.SESSIONS);
    Map<String, String> owners = new TreeMap<>();
    for (String name : first.children("sessions", RingNodes.SESSIONS)) {
      String path = RingNodes.SESSIONS + "/" + name;
      Map<String, Login> parts =
          stored(path).map(each -> each.entry.backings()).orElseGet(TreeMap::new);
      parts.forEach((ensemble, login) -> owners.put(ensemble + " " + login.session(), path));
    }
    return owners;
  }

  private Optional<Stored> stored(String path) {
    Answer answer = ensembles.at(view.first()).read(path);
    if (answer.error() != 0) {
      return Optional.empty();
    }
    Data data = Data.of(answer.body());
    return Optional.of(new Stored(path, data.version(), SessionEntry.read(data.text())));
  }

  private void copyInSession(Exported moving, Ensemble to, String path) {
    RingException last = new RingException("cannot open a session to copy " + moving.path());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      String key = path + " " + to.name();
      try {
        EnsembleClient client = opened.get(key);
        if (client == null) {
          Optional<Stored> stored = stored(path);
          if (stored.isEmpty()) {
            return;
          }
          client = session(stored.get(), to);
          if (client.login().session() == 0) {
            return;
          }
          opened.put(key, client);
        }
        FencedBatch batch = new FencedBatch(client, view.version());
        batch.create(moving.path(), moving.node());
        boolean _ = batch.finish();
        return;
      } catch (RingException taken) {
        opened.remove(key);
        last = taken;
      }
    }
    throw last;
  }

  private EnsembleClient session(Stored stored, Ensemble to) {
    Optional<Login> known = stored.entry.at(to.name());
    if (known.isPresent()) {
      return ensembles.as(to, known.get());
    }
    int timeout = stored.entry.backings().firstEntry().getValue().timeoutMillis();
    EnsembleClient client = ensembles.as(to, Login.fresh(timeout));
    Login login = client.login();
    long whose = Long.parseUnsignedLong(stored.path.substring(RingNodes.SESSIONS.length() + 1), 16);
    client.require("register a session", Changes.naming(whose, login.session()));
    stored.entry.add(to.name(), login);
    byte[] note = OwnRequests.setData(stored.path, stored.entry.write(), stored.version);
    ensembles.at(view.first()).require("record a session at " + to.name(), note);
    if (view.ensemble(to.name()).isPresent()) {
      // Makes the client reconnect, so that its router keeps the new part alive even if the move
      // stops here. Otherwise the part would expire, and the whole session with it.
      ensembles.as(view.first(), stored.entry.at(view.first().name()).orElseThrow()).leave();
    }
    return client;
  }

  /** Ends the sessions of clients that are gone. */
  void endOrphans() {
    opened.forEach((key, client) -> {
      String path = key.substring(0, key.indexOf(' '));
      Answer entry = ensembles.at(view.first()).read(path);
      if (entry.error() == Code.NO_NODE.number()) {
        client.end();
      }
    });
  }
}
