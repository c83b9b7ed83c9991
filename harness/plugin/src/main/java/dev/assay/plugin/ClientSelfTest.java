package dev.assay.plugin;

import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Has a client program carry out one operation of each kind before a run begins: one that cannot do
 * so at all is told of at once, and not when the run has waited for it in vain.
 */
final class ClientSelfTest {
  /** Longer than a program needs to start, and its first operation to be over. */
  static final long MILLIS = 10_000;

  private static final long OPERATION_MILLIS = 4_000;

  /** One that goes wrong now and then is part of a run. */
  private static final int TIMES = 3;

  private ClientSelfTest() {}

  /** Empty, or why the program cannot be used. It has {@code millis} to start. */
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

  /** The server may refuse, and what it answers is for the run to judge. */
  private static void carryOut(ProgramClient client, String key, long millis)
      throws InterruptedException {
    try {
      client.awaitReady(millis);
      if (client.knowsRegisters()) {
        var _ = client.read(key);
        client.write(key, 1);
        var _ = client.cas(key, 1, 2);
      }
    } catch (IOException _) {
      // After such an answer a program is not used again; whether it is broken, it says itself.
    }
  }
}
