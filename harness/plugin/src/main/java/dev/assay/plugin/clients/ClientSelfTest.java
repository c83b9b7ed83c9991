package dev.assay.plugin.clients;

import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.ClientProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Has a client program perform a read, a write and a cas before a run, so that a broken program is
 * reported at once instead of after the run has timed out waiting for it.
 */
public final class ClientSelfTest {
  /** Enough for a program to start and complete its first operation. */
  private static final long MILLIS = 10_000;

  /** The number of attempts; an occasional failure is normal in a run. */
  private static final int TIMES = 3;

  private ClientSelfTest() {}

  /** Why a shell command is unusable as a client of this node, or the empty string. */
  public static String of(String address, String command) throws IOException, InterruptedException {
    return of(address, List.of("sh", "-c", command), MILLIS);
  }

  /** Why the program is unusable, or the empty string. It has {@code millis} to start. */
  static String of(String address, List<String> words, long millis)
      throws IOException, InterruptedException {
    String wrong = "";
    for (int time = 0; time < TIMES; time++) {
      boolean late;
      try (ClientProcess process =
          ClientProcess.start(address, words, ClientProcess.TIMEOUT_MILLIS, false)) {
        carryOut(process, "assay-trial-" + UUID.randomUUID(), millis);
        wrong = process.why();
        late = process.late();
      }
      if (wrong.isEmpty() || late) {
        break;
      }
    }
    return wrong;
  }

  /** The server may refuse; checking its replies is left to the run. */
  private static void carryOut(ClientProcess process, String key, long millis)
      throws InterruptedException {
    ProgramClient client = new ProgramClient(process);
    try {
      process.awaitReady(millis, Map.of());
      if (process.declares("read", "write")) {
        var _ = client.read(key);
        client.write(key, 1);
      }
      if (process.declares("read", "write", "cas")) {
        var _ = client.cas(key, 1, 2);
      }
    } catch (IOException _) {
      // A program is not reused after such a reply; why() reports whether it is broken.
    }
  }
}
