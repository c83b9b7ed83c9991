package dev.assay.ring.admin;

import dev.assay.ring.request.Changes;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.request.OwnRequests.Data;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.view.Change;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.ring.view.ViewText;
import dev.assay.server.tree.Code;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Adds or removes an ensemble, resuming wherever a previous attempt stopped.
 *
 * <ol>
 *   <li><em>Frozen</em>: the next view blocks writes to the keys that move.
 *   <li><em>Copied</em>: the keys are copied to their new owners.
 *   <li><em>Flipped</em>: with the view after that, the new owners serve them.
 *   <li><em>Released</em>: the old owners delete them.
 * </ol>
 *
 * Every write, by a client or this class, is conditional on a view version, for which each ensemble
 * has a fence node. So a previous attempt has no effect once another has begun.
 */
final class Relocation {
  private final Ensembles ensembles;
  private final List<String> firstServers;
  private final Consumer<String> steps;

  /** The data version of the view's znode, which detects concurrent updates. */
  private int dataVersion;

  private boolean changing;

  /** {@code steps} is notified before each step. */
  Relocation(Ensembles ensembles, List<String> firstServers, Consumer<String> steps) {
    this.ensembles = ensembles;
    this.firstServers = firstServers;
    this.steps = steps;
  }

  View view() {
    EnsembleClient first = ensembles.first(firstServers);
    first.sync(RingNodes.VIEW);
    Answer answer = first.read(RingNodes.VIEW);
    if (answer.error() == Code.NO_NODE.number()) {
      throw new RingException(
          "no ring found at " + String.join(",", firstServers) + ": create one with 'ring create'");
    }
    Data data = Data.of(answer.body());
    dataVersion = data.version();
    return ViewText.read(data.text());
  }

  /** Performs the rest of this view's change, and returns the final view. */
  View carryOut(View begun) {
    View view = begun;
    if (phase(view).moves()) {
      steps.accept("check permissions");
      new Preflight(ensembles, view, new HashSet<>()).check();
    }
    changing = true;
    install(view);
    if (phase(view).moves()) {
      KeyCopies copies = new KeyCopies(ensembles, view, steps);
      copies.copy();
      view = view.moved();
      install(view);
      copies.endOrphans();
    }
    KeyCopies.forget(ensembles, view, steps);
    if (phase(view) == Change.Phase.LEFT) {
      retire(view.change().orElseThrow().ensemble(), view.version());
    }
    finish(view);
    return view.finished();
  }

  /** Whether the ring may have been changed yet. */
  boolean changing() {
    return changing;
  }

  /**
   * Aborts a move that has not flipped; all keys stay with their owners. The joining ensemble need
   * not be reachable. Returns what is left for the operator to do, or empty.
   */
  String abort(View frozen) {
    if (!phase(frozen).moves()) {
      throw new RingException(
          "it is too late to abort, because the moved znodes already belong to their new ensemble:"
              + " run 'ring resume'");
    }
    changing = true;
    View view = frozen.aborted();
    // The first ensemble comes first: its stored view decides between this and a flip.
    for (Ensemble each : view.ensembles()) {
      steps.accept("abort: view %d at %s".formatted(view.version(), each.name()));
      fence(view, each);
    }
    KeyCopies.forget(ensembles, view, steps);
    finish(view);
    return phase(frozen) == Change.Phase.JOINING
        ? dismiss(frozen.change().orElseThrow().ensemble(), view)
        : "";
  }

  /** Empties an ensemble whose join was aborted. */
  private String dismiss(Ensemble joining, View aborted) {
    try {
      EnsembleClient client = ensembles.at(joining);
      if (!outside(client)) {
        fence(aborted, joining);
        for (String key : client.children("its top-level znodes", "/")) {
          if (!View.key("/" + key).isEmpty()) {
            KeyCopies.delete("/" + key, client, aborted.version());
          }
        }
        retire(joining, aborted.version());
      }
      return "";
    } catch (RingException failed) {
      return "cleanup failed (%s); erase the data of ensemble %s before it joins a ring"
          .formatted(failed.getMessage(), joining.name());
    }
  }

  private void finish(View view) {
    steps.accept("finish");
    Changes last = Changes.within(view.version());
    store(last, view.finished());
    ensembles.at(view.first()).require("store the view", last);
  }

  /** The view that starts a join. The ensemble must be empty and in no ring. */
  View joining(View view, Ensemble added) {
    View next = view.joining(added);
    EnsembleClient client = ensembles.at(added);
    if (client.read(RingNodes.ALL).error() == 0) {
      throw new RingException("ensemble " + added.name() + " already belongs to a ring");
    }
    List<String> keys = client.children("its top-level znodes", "/");
    if (keys.size() > 1) {
      throw new RingException(
          "ensemble %s must be empty to join, but holds data (top-level znodes: %d)"
              .formatted(added.name(), keys.size() - 1));
    }
    return next;
  }

  /** The view with which an interrupted change is resumed. */
  static View continued(View view) {
    return phase(view).moves() ? view.again() : view;
  }

  private static Change.Phase phase(View view) {
    return view.change()
        .orElseThrow(() -> new RingException("another command already finished the join or leave"))
        .phase();
  }

  private void store(Changes changes, View view) {
    changes.setData(
        RingNodes.VIEW, view.toString().getBytes(StandardCharsets.UTF_8), dataVersion++);
  }

  /**
   * Installs a view at the ensembles that lose keys before those that gain them, so that no client
   * reads from an old owner a key that the new owner has changed.
   */
  private void install(View view) {
    Change change = view.change().orElseThrow();
    List<Ensemble> order = new ArrayList<>(view.participants());
    order.remove(change.ensemble());
    if (change.phase() == Change.Phase.LEFT) {
      order.addFirst(change.ensemble());
    } else {
      order.addLast(change.ensemble());
    }
    for (Ensemble each : order) {
      steps.accept(
          "%s: view %d at %s".formatted(change.phase().word(), view.version(), each.name()));
      fence(view, each);
    }
  }

  private void fence(View view, Ensemble ensemble) {
    EnsembleClient client = ensembles.at(ensemble);
    if (outside(client)) {
      if (phase(view) == Change.Phase.LEFT) {
        return;
      }
      // A delayed attempt must not install an old view at an ensemble that has left.
      if (phase(view) != Change.Phase.JOINING || view().version() != view.version()) {
        throw new RingException("ensemble " + ensemble.name() + " is no longer in the ring");
      }
    }
    RingAdministration.ensure(client, RingNodes.ALL);
    RingAdministration.ensure(client, RingNodes.OWNERS);
    List<Long> there =
        client.children("its view version znodes", RingNodes.ALL).stream()
            .flatMap(name -> RingNodes.fenced(name).stream())
            .toList();
    if (there.stream().anyMatch(version -> version > view.version())) {
      throw new RingException("another command has taken over this join or leave");
    }
    Changes changes = new Changes();
    if (!there.contains(view.version())) {
      changes.create(RingNodes.fence(view.version()));
    }
    there.stream()
        .filter(version -> version != view.version())
        .forEach(version -> changes.delete(RingNodes.fence(version)));
    if (ensemble.equals(view.first())) {
      store(changes, view);
    }
    client.require("switch to view " + view.version(), changes);
  }

  private static boolean outside(EnsembleClient client) {
    client.sync(RingNodes.ALL);
    return client.read(RingNodes.ALL).error() == Code.NO_NODE.number();
  }

  /** Removes the ring's nodes, so that the ensemble can join a ring again. */
  private void retire(Ensemble left, long version) {
    steps.accept("retire " + left.name());
    if (outside(ensembles.at(left))) {
      return;
    }
    KeyCopies.delete(RingNodes.OWNERS, ensembles.at(left), version);
    Changes changes = new Changes();
    changes.delete(RingNodes.fence(version));
    changes.delete(RingNodes.ALL);
    ensembles.at(left).require("delete its ring metadata", changes);
  }
}
