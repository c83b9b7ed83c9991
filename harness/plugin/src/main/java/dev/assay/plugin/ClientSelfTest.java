package dev.assay.plugin;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Has a client program perform a read, a write and a cas before a run, so that a broken program is
 * reported at once instead of after the run has timed out waiting for it.
 */
final class ClientSelfTest {
  /** Enough for a program to start and complete its first operation. */
  static final long MILLIS = 10_000;

  private static final long OPERATION_MILLIS = 4_000;

  /** The number of attempts; an occasional failure is normal in a run. */
  private static final int TIMES = 3;

  private ClientSelfTest() {}

  /** Why the program is unusable, or the empty string. It has {@code millis} to start. */
  static String of(String address, List<String> words, long millis)
      throws IOException, InterruptedException {
    String wrong = "";
    for (int time = 0; time < TIMES; time++) {
      boolean late;
      try (ProgramClient client = ProgramClient.start(address, words, OPERATION_MILLIS, false)) {
        carryOut(client, "assay-trial-" + UUID.randomUUID(), millis);
        wrong = client.why();
        late = client.late();
      }
      if (wrong.isEmpty() || late) {
        break;
      }
    }
    return wrong;
  }

  /** The server may refuse; checking its replies is left to the run. */
  private static void carryOut(ProgramClient client, String key, long millis)
      throws InterruptedException {
    try {
      client.awaitReady(millis);
      if (client.declares("read", "write")) {
        var _ = client.read(key);
        client.write(key, 1);
      }
      if (client.declares("read", "write", "cas")) {
        var _ = client.cas(key, 1, 2);
      }
    } catch (IOException _) {
      // A program is not reused after such a reply; why() reports whether it is broken.
    }
  }
}
