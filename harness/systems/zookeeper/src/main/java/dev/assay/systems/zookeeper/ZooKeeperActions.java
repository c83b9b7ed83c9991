package dev.assay.systems.zookeeper;

import dev.assay.core.spi.MaintenanceAction;
import dev.assay.systems.zookeeper.client.Ensemble;
import java.io.IOException;
import java.util.List;

/**
 * The four-letter words that traverse a server's sessions, ephemeral nodes and watches, under the
 * locks that requests need. Only the admin server, which Assay does not start, takes snapshots.
 */
final class ZooKeeperActions {
  /** The words for {@code 4lw.commands.whitelist}. */
  static final String WORDS = "dump,wchs,wchc,wchp";

  private ZooKeeperActions() {}

  static List<MaintenanceAction> all(Ensemble ensemble) {
    return List.of(
        MaintenanceAction.onAnyNode("dump", request -> send(ensemble, request, "dump")),
        MaintenanceAction.onAnyNode(
            "list-watches",
            request ->
                send(
                    ensemble,
                    request,
                    List.of("wchs", "wchc", "wchp").get((int) (request.choice() % 3)))));
  }

  private static String send(Ensemble ensemble, MaintenanceAction.Request request, String word)
      throws IOException {
    return accepted(word, ensemble.send(request.node().host(), request.node().port(), word));
  }

  /** A server refuses a word with a sentence, and has at least a line break for any other. */
  static String accepted(String word, String answer) throws IOException {
    if (answer.isEmpty()) {
      throw new IOException("the server closed the connection");
    }
    if (answer.contains("not currently serving") || answer.contains("not in the whitelist")) {
      throw new IOException(answer);
    }
    return "the answer to %s has %d characters".formatted(word, answer.length());
  }
}
