package dev.assay.server.tree;

import java.util.List;

/** The outcome of an envelope. {@code changes} are in watch order, and empty on failure. */
public record Applied(Result result, List<Change> changes) {
  public Applied {
    changes = List.copyOf(changes);
  }
}
