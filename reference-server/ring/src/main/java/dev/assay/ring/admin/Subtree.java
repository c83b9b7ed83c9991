package dev.assay.ring.admin;

import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the nodes of a key, each parent before its children. */
final class Subtree {
  /** The number of nodes that are read together. */
  private static final int AT_ONCE = 32;

  /** A node, with the names of its children. */
  record Exported(String path, Znode node, List<String> children) {}

  private Subtree() {}

  /** Skips the nodes that disappear meanwhile: ephemeral nodes, containers and TTL nodes can. */
  static void read(EnsembleClient source, String top, Consumer<Exported> visitor) {
    ArrayDeque<String> left = new ArrayDeque<>(List.of(top));
    while (!left.isEmpty()) {
      List<String> paths = some(left);
      List<byte[]> questions = new ArrayList<>();
      for (String path : paths) {
        questions.add(OwnRequests.export(path));
        questions.add(OwnRequests.getChildren(path));
      }
      List<Answer> answers = source.askAll(questions);
      for (int index = 0; index < paths.size(); index++) {
        String path = paths.get(index);
        Answer record = answers.get(2 * index);
        Answer list = answers.get(2 * index + 1);
        int error = record.error() != 0 ? record.error() : list.error();
        if (error == 0) {
          List<String> children = list.names();
          visitor.accept(new Exported(path, OwnRequests.exported(record.body()), children));
          children.forEach(child -> left.add(path + "/" + child));
        } else if (error != Code.NO_NODE.number()) {
          throw source.failed("read " + path + " and its ACL", error);
        }
      }
    }
  }

  static List<String> some(ArrayDeque<String> left) {
    List<String> some = new ArrayList<>();
    while (!left.isEmpty() && some.size() < AT_ONCE) {
      some.add(left.remove());
    }
    return some;
  }
}
