package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LockCallsTest {
  private static final class RefusesReleases implements OperationClient {
    @Override
    public @Nullable Object call(String f, String key, @Nullable Object value)
        throws NotDoneException {
      if (f.equals("release")) {
        throw new NotDoneException("not the owner");
      }
      return null;
    }

    @Override
    public void close() {}
  }

  private static String sessionAfterAFailedRelease(Map<String, Long> request) throws Exception {
    LockCalls calls = new LockCalls("run", 3, List.of("acquire", "alive", "release"));
    OperationClient client = new RefusesReleases();
    var _ = calls.execute(client, new Operation("acquire", "l0", request));
    assertThat(calls.session()).isEqualTo("3.0");
    assertThatIOException()
        .isThrownBy(() -> calls.execute(client, new Operation("release", "l0", Map.of())));
    return calls.session();
  }

  /** In the same session, the next grant would prove that a lost lease had lasted. */
  @Test
  void withLeasesEvenAFailedReleaseEndsTheSessionOfItsHold() throws Exception {
    assertThat(sessionAfterAFailedRelease(Map.of("item", 1L, "patienceMillis", 100L)))
        .isEqualTo("3.1");
  }

  @Test
  void withoutLeasesTheHoldGoesOnAfterAFailedRelease() throws Exception {
    assertThat(sessionAfterAFailedRelease(Map.of("item", 1L))).isEqualTo("3.0");
  }

  /** Believes that it holds its lock, although the resource has seen a higher token. */
  private static final class Superseded implements OperationClient {
    @Override
    public @Nullable Object call(String f, String key, @Nullable Object value)
        throws NotDoneException {
      if (f.equals("fence")) {
        throw new NotDoneException(NotDoneException.FENCED);
      }
      return f.equals("acquire") ? 5L : null;
    }

    @Override
    public void close() {}
  }

  @Test
  void withLeasesAFencedWriteStillRecordsTheClaimBeforeIt() throws Exception {
    LockCalls calls = new LockCalls("run", 3, List.of("acquire", "alive", "release", "fence"));
    OperationClient client = new Superseded();
    Operation work = new Operation("alive", "l0", Map.of("token", 5L));
    var _ =
        calls.execute(
            client, new Operation("acquire", "l0", Map.of("item", 1L, "patienceMillis", 100L)));
    assertThat(calls.execute(client, work)).isEqualTo(Map.of("token", 5L, "unwritten", "fenced"));
    assertThat(calls.session()).isEqualTo("3.0");
    assertThatIOException().isThrownBy(() -> calls.execute(client, work)).withMessage("fenced");
    assertThat(calls.session()).isEqualTo("3.1");
  }
}
