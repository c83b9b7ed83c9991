package dev.assay.ring.admin;

import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.request.StoredNode;
import dev.assay.ring.view.Change;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Code;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Brings keys from their owners to the next ones, and deletes them where nobody owns them. */
final class KeyCopies {
  private static final String SYSTEM = "zookeeper";

  private static final int ATTEMPTS = 10;

  /** So many nodes are read together, each of a megabyte at most. */
  private static final int AT_ONCE = 32;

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

  /** Copies all that moves, and what belongs to sessions as the last. */
  void copy() {
    steps.accept("clear what an earlier attempt has copied");
    forget(ensembles, view, steps);
    view.change()
        .filter(change -> change.phase() == Change.Phase.JOINING)
        .ifPresent(change -> ephemerals.forgetParts(change.ensemble()));
    for (Ensemble from : view.ensembles()) {
      EnsembleClient source = ensembles.at(from);
      source.ask(OwnRequests.sync("/"));
      for (String key : keys(source)) {
        String path = "/" + key;
        // A next owner lists the copies that it has just got, too.
        if (view.moves(path) && view.owner(path).equals(from)) {
          steps.accept("copy " + path);
          copy(path, from, view.nextOwner(path));
        }
      }
    }
    steps.accept("copy ephemeral nodes");
    ephemerals.copy();
    view.change()
        .filter(change -> change.phase() == Change.Phase.LEAVING)
        .ifPresent(change -> ephemerals.expireIncomplete(change.ensemble()));
  }

  /** Ends at the new owners the sessions that ended elsewhere meanwhile. */
  void endOrphans() {
    steps.accept("end sessions that ended elsewhere");
    ephemerals.endOrphans();
  }

  private static List<String> keys(EnsembleClient client) {
    Answer answer = client.require("list its keys", OwnRequests.getChildren("/"));
    return OwnRequests.names(answer.body());
  }

  private void copy(String top, Ensemble from, Ensemble to) {
    EnsembleClient source = ensembles.at(from);
    FencedBatch batch = ensembles.copies(to, view.version());
    ArrayDeque<String> left = new ArrayDeque<>(List.of(top));
    while (!left.isEmpty()) {
      List<String> paths = some(left);
      List<byte[]> questions = new ArrayList<>();
      for (String path : paths) {
        questions.add(OwnRequests.getData(path));
        questions.add(OwnRequests.getAcl(path));
        questions.add(OwnRequests.getChildren(path));
      }
      List<Answer> answers = source.askAll(questions);
      for (int index = 0; index < paths.size(); index++) {
        String path = paths.get(index);
        List<Answer> own = answers.subList(3 * index, 3 * index + 3);
        Optional<StoredNode> node = node(source, path, own);
        if (node.isEmpty()) {
          // It has ended meanwhile: a container, or the node of a session.
          batch.formerChildren(path.substring(0, path.lastIndexOf('/')), 1);
        } else if (node.get().ephemeral()) {
          ephemerals.add(node.get(), from, to);
        } else {
          batch.create(node.get());
          List<String> children = OwnRequests.names(own.getLast().body());
          batch.formerChildren(path, node.get().created() - children.size());
          children.forEach(child -> left.add(path + "/" + child));
        }
      }
    }
    if (!batch.finish()) {
      throw new RingException(top + " was deleted while it was copied");
    }
  }

  private static List<String> some(ArrayDeque<String> left) {
    List<String> some = new ArrayList<>();
    while (!left.isEmpty() && some.size() < AT_ONCE) {
      some.add(left.remove());
    }
    return some;
  }

  /** Of its data, its ACL and its children; empty when it is not there. */
  private static Optional<StoredNode> node(
      EnsembleClient source, String path, List<Answer> answers) {
    for (Answer each : answers) {
      if (each.error() == Code.NO_NODE.number()) {
        return Optional.empty();
      }
      if (each.error() != 0) {
        throw source.failed("read " + path, each.error());
      }
    }
    return Optional.of(StoredNode.of(path, answers.get(0).body(), answers.get(1).body()));
  }

  /** Deletes what lies at an ensemble that does not own it. */
  static void forget(Ensembles ensembles, View view, Consumer<String> steps) {
    for (Ensemble each : view.participants()) {
      EnsembleClient client = ensembles.at(each);
      client.ask(OwnRequests.sync("/"));
      for (String key : keys(client)) {
        if (!key.equals(SYSTEM) && !view.owner("/" + key).equals(each)) {
          steps.accept("delete /%s at %s".formatted(key, each.name()));
          delete("/" + key, client, view.version());
        }
      }
    }
  }

  /** From below; what ends by itself meanwhile is no obstacle. */
  static void delete(String top, EnsembleClient client, long version) {
    for (int attempt = 1; !deleted(top, client, version); attempt++) {
      if (attempt == ATTEMPTS) {
        throw new RingException(top + " changes all the time, though nobody owns it there");
      }
    }
  }

  private static boolean deleted(String top, EnsembleClient client, long version) {
    List<String> paths = new ArrayList<>();
    ArrayDeque<String> left = new ArrayDeque<>(List.of(top));
    while (!left.isEmpty()) {
      List<String> some = some(left);
      List<Answer> answers = client.askAll(some.stream().map(OwnRequests::getChildren).toList());
      for (int index = 0; index < some.size(); index++) {
        String path = some.get(index);
        if (answers.get(index).error() == 0) {
          OwnRequests.names(answers.get(index).body())
              .forEach(child -> left.add(path + "/" + child));
        }
        paths.add(path);
      }
    }
    FencedBatch batch = new FencedBatch(client, version);
    paths.reversed().forEach(batch::delete);
    return batch.finish();
  }
}
