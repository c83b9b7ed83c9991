package dev.assay.ring.admin;

import dev.assay.ring.admin.Subtree.Exported;
import dev.assay.ring.request.Changes;
import dev.assay.ring.request.Changes.Outcome;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Znode;
import java.util.List;
import java.util.Set;

/**
 * Checks a move's permissions before anything is frozen, by dry runs of the move's own requests at
 * the ensembles, once per distinct ACL. {@code view} is the one that would freeze the keys.
 */
record Preflight(Ensembles ensembles, View view, Set<Checked> checked) {
  private static final String PROBE = "ring-preflight-8d1c5e7a";
  private static final int MOST_REMEMBERED = 10_000;

  record Checked(Ensemble from, Ensemble to, Acl acl, boolean parent) {}

  /** Throws {@link RingException} for the first missing permission. Changes nothing. */
  void check() {
    List<Ensemble> receivers = KeyCopies.receivers(view);
    for (Ensemble each : view.participants()) {
      EnsembleClient client = ensembles.at(each);
      requireImports(client, each);
      Changes changes = base(each);
      changes.create(RingNodes.ALL + "/" + PROBE);
      changes.delete(RingNodes.ALL + "/" + PROBE);
      if (receivers.contains(each)) {
        changes.raiseZxids(0);
      }
      dryRun(client, "take part in a move", changes);
    }
    for (Ensemble from : view.ensembles()) {
      EnsembleClient source = ensembles.at(from);
      for (String key : KeyCopies.moving(source, from, view)) {
        requireDelete(source, key);
        Subtree.read(source, key, each -> check(each, from, view.nextOwner(key)));
      }
    }
  }

  /** An import of an invalid path is refused in any case; the error shows the server's version. */
  private static void requireImports(EnsembleClient client, Ensemble ensemble) {
    client.sync("/");
    Changes changes = new Changes();
    changes.importNode("", empty(Acl.OPEN));
    int error = Outcome.of(client.ask(changes.frame())).error();
    if (error == Code.UNIMPLEMENTED.number() || error == Code.MARSHALLING_ERROR.number()) {
      throw new RingException(
          ("ensemble %s cannot import znodes, because some of its servers are down or too old"
                  + " (below feature level 4): upgrade and start all its servers")
              .formatted(ensemble.name()));
    }
  }

  /** A joining ensemble first needs the ring's root node. */
  private Changes base(Ensemble ensemble) {
    Changes changes = new Changes();
    if (ensembles.at(ensemble).ask(OwnRequests.exists(RingNodes.ALL)).error()
        == Code.NO_NODE.number()) {
      changes.create(RingNodes.ALL);
    }
    return changes;
  }

  private void check(Exported each, Ensemble from, Ensemble to) {
    Acl acl = each.node().acl();
    boolean parent = !each.children().isEmpty();
    if (checked.size() >= MOST_REMEMBERED) {
      checked.clear();
    }
    if (!checked.add(new Checked(from, to, acl, parent))) {
      return;
    }
    Changes changes = base(to);
    changes.importNode("/" + PROBE, empty(acl));
    if (parent) {
      requireDelete(ensembles.at(from), each.path() + "/" + each.children().getFirst());
      changes.importNode("/" + PROBE + "/child", empty(Acl.OPEN));
      changes.delete("/" + PROBE + "/child");
    }
    changes.delete("/" + PROBE);
    dryRun(ensembles.at(to), "store " + each.path(), changes);
  }

  private static Znode empty(Acl acl) {
    return new Znode(null, acl, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  /** The server checks the ACL before it looks at the node. */
  private static void requireDelete(EnsembleClient source, String path) {
    Changes changes = new Changes();
    changes.delete(path);
    int error = Outcome.of(source.ask(changes.dryRun())).error();
    if (error == Code.NO_AUTH.number()) {
      throw source.failed("delete " + path, error);
    }
  }

  private static void dryRun(EnsembleClient client, String what, Changes changes) {
    int parts = changes.count();
    Outcome outcome = Outcome.of(client.ask(changes.dryRun()));
    if (outcome.part() != parts) {
      throw client.failed(what, outcome.error());
    }
  }
}
