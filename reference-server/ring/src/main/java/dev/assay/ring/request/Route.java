package dev.assay.ring.request;

import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Code;
import java.util.List;

/** Where a request is sent. */
public sealed interface Route {
  record To(Ensemble ensemble) implements Route {}

  /** To all ensembles; the replies are merged. */
  record Everywhere() implements Route {}

  /** The router rejects it. */
  record Refused(Code code) implements Route {}

  static Route of(Asked asked, View view) {
    for (String path : asked.paths()) {
      if (RingNodes.holds(path)) {
        return new Refused(Code.NO_AUTH);
      }
    }
    return switch (asked.operation()) {
      case AUTH, CLOSE_SESSION, SET_WATCHES, SET_WATCHES2, GET_EPHEMERALS -> new Everywhere();
      case GET_CHILDREN, GET_CHILDREN2, SYNC, ADD_WATCH, CHECK_WATCHES, REMOVE_WATCHES ->
          asked.about("/") ? new Everywhere() : toOwner(asked, view);
      case EXPORT, IMPORT -> new Refused(Code.UNIMPLEMENTED);
      // Each ensemble's count would include its own system nodes.
      case COUNT_BELOW -> asked.about("/") ? new Refused(Code.UNIMPLEMENTED) : toOwner(asked, view);
      default -> toOwner(asked, view);
    };
  }

  private static Route toOwner(Asked asked, View view) {
    if (asked.numbersAtTop() || (asked.operation().writes() && ofQuota(asked.paths()))) {
      return new Refused(Code.UNIMPLEMENTED);
    }
    Ensemble owner = asked.paths().isEmpty() ? view.first() : view.owner(asked.paths().getFirst());
    for (String path : asked.paths()) {
      if (!view.owner(path).name().equals(owner.name())) {
        return new Refused(Code.UNIMPLEMENTED);
      }
    }
    return new To(owner);
  }

  /** A quota would apply only to the first ensemble's keys. */
  private static boolean ofQuota(List<String> paths) {
    return paths.stream().anyMatch(path -> path.startsWith("/zookeeper/quota/"));
  }
}
