package dev.assay.plugin.app.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.lease.Habit;
import dev.assay.plugin.app.Cache;
import dev.assay.plugin.app.Elections;
import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Leadership;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.ReadWriteLocks;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import dev.assay.plugin.program.Greeting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(60)
final class ClassProgramTest {
  private static final Map<String, String> VARIABLES =
      Map.of(
          "ASSAY_ADDRESSES",
          "a:1,b:2",
          "ASSAY_LEASE_MILLIS",
          "1500",
          "ASSAY_SET_LOCK_TYPE",
          "fair");

  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
  private final PipedWriter input = new PipedWriter();

  /** Its locks refuse a release by another thread. The key of a write drives its election. */
  @Supports({Supports.Habit.SHARING, Supports.Habit.CANCELLATION})
  static final class Local implements Locks, ReadWriteLocks, Elections, Cache {
    private final ReentrantReadWriteLock both = new ReentrantReadWriteLock();
    private final Servers servers;
    private final List<Leadership> candidates = new ArrayList<>();

    Local(Servers servers) {
      this.servers = servers;
    }

    private static Optional<Hold> take(Lock lock, Duration wait) throws InterruptedException {
      boolean granted = lock.tryLock(wait.toMillis(), TimeUnit.MILLISECONDS);
      return granted ? Optional.of(Hold.of(() -> true, lock::unlock)) : Optional.empty();
    }

    @Override
    public Optional<Hold> acquire(String name, Duration wait) throws InterruptedException {
      return take(both.writeLock(), wait);
    }

    @Override
    public Optional<Hold> acquireRead(String name, Duration wait) throws InterruptedException {
      return take(both.readLock(), wait);
    }

    @Override
    public Optional<Hold> acquireWrite(String name, Duration wait) throws InterruptedException {
      return acquire(name, wait);
    }

    @Override
    public AutoCloseable campaign(String name, Leadership leadership) {
      candidates.add(leadership);
      return candidates::clear;
    }

    @Override
    public void configure(String key, @Nullable String value) throws IOException {
      switch (key) {
        case "gain" -> candidates.forEach(Leadership::gained);
        case "lose" -> candidates.forEach(Leadership::lost);
        default -> throw new IOException("a \"broken\"\nline");
      }
    }

    @Override
    public String view(String key) {
      return servers.connectString() + " " + servers.lease() + " " + servers.setting(key);
    }
  }

  record Idle(Servers servers) {}

  @BeforeEach
  void start() throws IOException {
    var in = new BufferedReader(new PipedReader(input));
    PrintStream out =
        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
          @Override
          public void println(@Nullable Object line) {
            lines.add(String.valueOf(line));
          }
        };
    var program = new ClassProgram(UsersClass.named(Local.class.getName(), VARIABLES), out);
    Thread.ofPlatform()
        .daemon()
        .start(
            new FutureTask<>(() -> {
              program.serve(in);
              return true;
            }));
  }

  @AfterEach
  void stop() throws IOException {
    input.close();
  }

  private void send(int thread, String f, String key, String more) throws IOException {
    input
        .append(
            "{\"id\":%d,\"thread\":%1$d,\"f\":\"%s\",\"key\":\"%s\",\"value\":7%s}\n"
                .formatted(thread, f, key, more))
        .flush();
  }

  /** The next completion, as its thread and its error, or else its type. */
  private String next() throws InterruptedException {
    JsonNode json = JsonMapper.shared().readTree(lines.take());
    return json.has("id")
        ? json.get("id")
            + " "
            + json.path("error")
                .asString(json.path("value").isString() ? json.get("value").asString() : "ok")
        : next();
  }

  private String ask(int thread, String f, String key) throws IOException, InterruptedException {
    send(thread, f, key, ",\"waitMillis\":1");
    return next();
  }

  @Test
  void theGreetingFollowsFromTheClass() throws InterruptedException {
    Greeting greeting = Greeting.parse(lines.take()).orElseThrow();
    assertThat(greeting.operations())
        .contains("acquire-read", "lead", "view")
        .doesNotContain("acquire-permit", "discover");
    assertThat(greeting.habits()).containsExactly("cancellation", "sharing");
  }

  @Test
  void theClassKnowsItsServersAndItsErrorsStayOnOneLine() throws Exception {
    assertThat(ask(1, "view", "lock-type")).isEqualTo("1 a:1,b:2 PT1.5S fair");
    assertThat(ask(1, "configure", "x")).isEqualTo("1 java.io.IOException: a \"broken\"\nline");
  }

  @Test
  void aWaitingThreadDoesNotBlockTheHolder() throws Exception {
    assertThat(ask(1, "acquire", "l")).isEqualTo("1 ok");
    assertThat(ask(2, "acquire", "l")).isEqualTo("2 held");
    send(2, "acquire", "l", ",\"waitMillis\":50000");
    send(1, "release", "l", "");
    assertThat(List.of(next(), next())).containsExactlyInAnyOrder("1 ok", "2 ok");
    assertThat(ask(1, "alive", "l")).isEqualTo("1 expired");
    assertThat(ask(1, "release", "l")).as("a repeated release").isEqualTo("1 ok");
  }

  @Test
  void aCancellationEndsOnlyItsOwnOperation() throws Exception {
    assertThat(ask(1, "acquire", "l")).isEqualTo("1 ok");
    send(2, "acquire", "l", ",\"waitMillis\":50000,\"cancelMicros\":1000");
    assertThat(next()).isEqualTo("2 cancelled");
    send(2, "release", "l", ",\"cancelMicros\":20000");
    send(2, "acquire", "l", ",\"waitMillis\":100");
    assertThat(List.of(next(), next())).containsExactly("2 ok", "2 held");
  }

  @Test
  void anInnerReleaseKeepsTheLockAndADowngradeAdmitsReaders() throws Exception {
    for (String f :
        List.of("acquire-write", "reenter", "release-inner", "release-inner", "reenter")) {
      assertThat(ask(1, f, "l")).isEqualTo("1 ok");
    }
    assertThat(ask(2, "acquire-read", "l")).isEqualTo("2 held");
    assertThat(ask(1, "downgrade", "l")).isEqualTo("1 ok");
    assertThat(ask(3, "acquire-write", "l")).isEqualTo("3 held");
    assertThat(ask(2, "acquire-read", "l")).isEqualTo("2 ok");
  }

  @Test
  void aLeadershipThatIsRegainedIsAnotherTerm() throws Exception {
    assertThat(ask(1, "campaign", "e")).isEqualTo("1 ok");
    assertThat(ask(1, "lead", "e")).isEqualTo("1 held");
    var _ = ask(1, "configure", "gain");
    assertThat(List.of(ask(1, "lead", "e"), ask(1, "alive", "e"))).containsOnly("1 ok");
    var _ = ask(1, "configure", "lose") + ask(1, "configure", "gain");
    assertThat(ask(1, "alive", "e")).isEqualTo("1 expired");
  }

  @Test
  void anUnusableClassIsExplained() {
    Map.of(
            "no.Such",
            "check the class path",
            "java.lang.String",
            "takes only Servers",
            Idle.class.getName(),
            "must implement Locks")
        .forEach((name, advice) ->
            assertThatThrownBy(() -> UsersClass.named(name, VARIABLES))
                .hasMessageContainingAll(name, advice));
  }

  @Test
  void everyHabitThatAClientMustDeclareCanBeDeclared() {
    assertThat(Supports.Habit.values())
        .extracting(Enum::name)
        .containsExactlyElementsOf(
            Stream.of(Habit.values()).filter(Habit::isDeclared).map(Enum::name).toList());
  }
}
