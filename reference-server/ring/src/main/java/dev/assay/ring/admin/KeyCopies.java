package dev.assay.ring.admin;

import dev.assay.ring.admin.Subtree.Exported;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.view.Change;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Copies keys to their next owners, and deletes them at ensembles that do not own them. */
final class KeyCopies {
  private static final String SYSTEM = "zookeeper";

  private static final int ATTEMPTS = 10;

  /**
   * Session expiry at the old owner consumes zxids during a move, so the new owner starts this far
   * above the zxid of the freeze.
   */
  private static final long ZXID_MARGIN = 1L << 32;

  private final Ensembles ensembles;
  private final View view;
  private final Consumer<String> steps;
  private final Ephemerals ephemerals;

  KeyCopies(Ensembles ensembles, View view, Consumer<String> steps) {
    this.ensembles = ensembles;
    this.view = view;
    this.steps = steps;
    ephemerals = new Ephemerals(ensembles, view);
  }

  /** Copies all moving keys, one at a time. */
  void copy() {
    steps.accept("clear copies left by an earlier attempt");
    forget(ensembles, view, steps);
    Change change = view.change().orElseThrow();
    if (change.phase() == Change.Phase.JOINING) {
      ephemerals.forgetParts(change.ensemble());
    }
    raiseZxids();
    for (Ensemble from : view.ensembles()) {
      for (String path : moving(ensembles.at(from), from, view)) {
        steps.accept("copy " + path);
        copy(path, from, view.nextOwner(path));
      }
    }
    if (change.phase() == Change.Phase.LEAVING) {
      ephemerals.expireIncomplete(change.ensemble());
    }
  }

  /** Closes, at the new owners, the sessions that have meanwhile ended elsewhere. */
  void endOrphans() {
    steps.accept("close sessions that ended on other ensembles");
    ephemerals.endOrphans();
  }

  /** The keys that an ensemble loses with this view, as paths. */
  static List<String> moving(EnsembleClient source, Ensemble from, View view) {
    source.sync("/");
    return source.children("its top-level znodes", "/").stream()
        .map(key -> "/" + key)
        // A next owner also lists the copies that it has just received.
        .filter(path -> view.moves(path) && view.owner(path).equals(from))
        .toList();
  }

  /** The ensembles that get a part of the ring with this view. */
  static List<Ensemble> receivers(View view) {
    Change change = view.change().orElseThrow();
    boolean joins = change.phase() == Change.Phase.JOINING;
    return view.participants().stream()
        .filter(each -> each.equals(change.ensemble()) == joins)
        .toList();
  }

  /** Also covers keys that do not exist now: they may have existed, and may be created again. */
  private void raiseZxids() {
    List<Ensemble> receivers = receivers(view);
    byte[] fence = OwnRequests.exists(RingNodes.fence(view.version()));
    long frozenAt = 0;
    for (Ensemble from : view.ensembles()) {
      if (!receivers.contains(from)) {
        long czxid = ensembles.at(from).require("read its view version", fence).body().int64();
        frozenAt = Math.max(frozenAt, czxid);
      }
    }
    for (Ensemble to : receivers) {
      FencedBatch batch = ensembles.copies(to, view.version());
      batch.raiseZxids(frozenAt + ZXID_MARGIN);
      boolean _ = batch.finish();
    }
  }

  private void copy(String top, Ensemble from, Ensemble to) {
    FencedBatch batch = ensembles.copies(to, view.version());
    List<Exported> owned = new ArrayList<>();
    Subtree.read(
        ensembles.at(from),
        top,
        each -> {
          if (each.node().ephemeral()) {
            owned.add(each);
          } else {
            batch.create(each.path(), each.node());
          }
        });
    if (!batch.finish()) {
      throw new RingException(top + " was deleted while it was being copied");
    }
    owned.forEach(each -> ephemerals.copy(each, from, to));
  }

  /** Deletes keys at ensembles that do not own them. */
  static void forget(Ensembles ensembles, View view, Consumer<String> steps) {
    for (Ensemble each : view.participants()) {
      EnsembleClient client = ensembles.at(each);
      client.sync("/");
      for (String key : client.children("its top-level znodes", "/")) {
        if (!key.equals(SYSTEM) && !view.owner("/" + key).equals(each)) {
          steps.accept("delete /%s at %s".formatted(key, each.name()));
          delete("/" + key, client, view.version());
        }
      }
    }
  }

  /** Deletes a subtree bottom-up, retrying if nodes disappear concurrently. */
  static void delete(String top, EnsembleClient client, long version) {
    for (int attempt = 1; !deleted(top, client, version); attempt++) {
      if (attempt == ATTEMPTS) {
        throw new RingException(
            "cannot delete a leftover copy of " + top + ", because the copy keeps changing");
      }
    }
  }

  private static boolean deleted(String top, EnsembleClient client, long version) {
    List<String> paths = new ArrayList<>();
    ArrayDeque<String> left = new ArrayDeque<>(List.of(top));
    while (!left.isEmpty()) {
      List<String> some = Subtree.some(left);
      List<Answer> answers = client.askAll(some.stream().map(OwnRequests::getChildren).toList());
      for (int index = 0; index < some.size(); index++) {
        String path = some.get(index);
        if (answers.get(index).error() == 0) {
          answers.get(index).names().forEach(child -> left.add(path + "/" + child));
        }
        paths.add(path);
      }
    }
    FencedBatch batch = new FencedBatch(client, version);
    paths.reversed().forEach(batch::delete);
    return batch.finish();
  }
}
