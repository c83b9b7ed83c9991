package dev.assay.plugin.program;

import dev.assay.checker.judge.RefusedAnswers;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ClientLog;
import dev.assay.core.run.HelperMark;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running client program, which has at most one open operation for each of its threads. If it
 * exits, times out or writes anything but such an operation's completion, it is killed, and every
 * later request fails. A {@linkplain ClientSite resident} program has no timeout, since the runner
 * knows whether a fault is blocking it.
 */
public final class ClientProcess implements AutoCloseable {
  /** The usual time for an operation. */
  public static final long TIMEOUT_MILLIS = 4_000;

  /** The field with the time for which an operation may wait for a lock. */
  public static final String WAIT_MILLIS = "waitMillis";

  /** The environment variable that holds {@code host:port} of the node. */
  private static final String ADDRESS_VARIABLE = "ASSAY_ADDRESS";

  private static final Logger LOG = LoggerFactory.getLogger(ClientProcess.class);
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  /** How long to wait for the last error output of a program that has exited. */
  private static final Duration ERRORS_LIMIT = Duration.ofMillis(500);

  /** Longer than any run, which closes its clients. */
  private static final long RESIDENT_MILLIS = Duration.ofDays(30).toMillis();

  /** A register that is never written. */
  private static final String READY = "assay-ready";

  private static final String FLUSH =
      "it must write a line for each operation, and flush its output after each line";

  /** Buffered output arrives within this time after the program's input is closed. */
  private static final long FLUSH_MILLIS = 500;

  /** A virtual thread that reads a pipe occupies a carrier, of which there are 256 at most. */
  private static final ThreadFactory READERS =
      Thread.ofPlatform().daemon().name("client-program").factory();

  private final Machine machine = Machine.current();
  private final Process process;
  private final long timeoutMillis;
  private final long limitMillis;

  private final CompletableFuture<Boolean> errorsRead = new CompletableFuture<>();
  private final ErrorOutput errorOutput;
  private volatile String answeredBy = "";
  private volatile String lastLine = "";
  private volatile Map<String, String> state = Map.of();
  private final Map<Long, Open> open = new LinkedHashMap<>();
  private final ClientSite site = ClientSite.current().orElse(ClientSite.PLAIN);
  private volatile Greeting greeting = Greeting.NONE;
  private long lastId;
  private boolean answered;
  private boolean late;
  private String broken = "";

  /** The operation that awaits its completion. */
  private record Open(long id, CompletableFuture<Completion> completion) {}

  private ClientProcess(Process process, long timeoutMillis, boolean log) {
    this.process = process;
    this.timeoutMillis = timeoutMillis;
    this.limitMillis = ClientSite.current().isPresent() ? RESIDENT_MILLIS : timeoutMillis;
    this.errorOutput =
        new ErrorOutput(
            log ? line -> LOG.info("client program {}: {}", process.pid(), line) : _ -> {},
            ClientLog.current());
  }

  /** Any completion but {@code info}, which retires a program, shows that it is usable. */
  public void awaitReady(long millis, Map<String, Long> fields)
      throws IOException, InterruptedException {
    Completion completion = ask("read", READY, null, fields, millis);
    if (completion.type() == Completion.Type.INFO) {
      throw completion.unknown();
    }
  }

  /** Does not wait. With {@code log}, the first lines of its standard error are logged. */
  public static ClientProcess start(
      String address, List<String> words, long timeoutMillis, boolean log) throws IOException {
    ProcessBuilder builder = builder(address, words);
    Optional<ClientSite> site = ClientSite.current();
    Process process =
        site.isPresent() ? site.get().launch(builder) : Machine.current().launch(builder);
    ClientProcess client = new ClientProcess(process, timeoutMillis, log);
    var _ = client.machine.start(READERS, client::readErrors);
    var _ = client.machine.start(READERS, client::listen);
    return client;
  }

  /** Whether its greeting has listed all these operations. */
  public boolean declares(String... operations) {
    return greeting.operations().containsAll(List.of(operations));
  }

  static ProcessBuilder builder(String address, List<String> words) {
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put(ADDRESS_VARIABLE, address);
    return HelperMark.ofClient(address).on(builder);
  }

  private void listen() {
    String why;
    try (LineReader lines = new LineReader(process.getInputStream())) {
      String line = lines.next();
      Optional<Greeting> first = Optional.ofNullable(line).flatMap(Greeting::parse);
      if (first.isPresent()) {
        greeting = first.get();
        line = lines.next();
      }
      while (line != null) {
        accept(Completion.parse(line), line);
        line = lines.next();
      }
      why = ended();
    } catch (IOException | IllegalArgumentException e) {
      machine.kill(process);
      why = RefusedAnswers.WRONG_LINE + e.getMessage() + lastError();
    }
    fail(why);
  }

  private void readErrors() {
    try (InputStream in = process.getErrorStream()) {
      if (!errorOutput.drain(in)) {
        fail(
            "the client program flooded its standard error with more than %d MiB%s"
                .formatted(ErrorOutput.MOST_BYTES >> 20, inParentheses(errorOutput.last())));
      }
    } catch (IOException e) {
      LOG.debug("stopped reading the stderr of a client program: {}", e.toString());
    } finally {
      errorsRead.complete(true);
    }
  }

  /** The last error line of an exited program, in parentheses; empty if there is none. */
  private String lastError() {
    try {
      var _ = machine.await(errorsRead, ERRORS_LIMIT);
    } catch (ExecutionException | TimeoutException _) {
      // A process that it started keeps the stream open.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return inParentheses(errorOutput.last());
  }

  private static String inParentheses(String text) {
    return text.isEmpty() ? "" : " (" + text + ")";
  }

  private String ended() {
    try {
      return process.waitFor(1, TimeUnit.SECONDS)
          ? "the client program exited with status " + process.exitValue() + lastError()
          : "the client program closed its output";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "the client program closed its output";
    }
  }

  private synchronized void accept(Completion completion, String line) {
    Open awaited = open.remove(completion.id());
    if (awaited == null) {
      throw new IllegalArgumentException(
          "a completion of the operation %d, which is not pending: %s"
              .formatted(completion.id(), Completion.shown(line)));
    }
    answered = true;
    answeredBy = completion.answeredBy();
    state = completion.state();
    lastLine = line;
    awaited.completion().complete(completion);
  }

  /** Marks the program as broken and kills it; later output is ignored. */
  private synchronized void fail(String why) {
    if (broken.isEmpty()) {
      broken = why;
      LOG.debug("{}", why);
    }
    open.values().forEach(each -> each.completion().completeExceptionally(new IOException(broken)));
    open.clear();
    machine.kill(process);
  }

  /** See {@link ClientSite#awaitWake}. */
  public boolean awaitWake(Duration limit) throws InterruptedException {
    return site.awaitWake(limit);
  }

  /** Performs an operation with these further fields, such as {@link #WAIT_MILLIS}. */
  public Completion ask(String f, String key, @Nullable Object value, Map<String, Long> fields)
      throws IOException, InterruptedException {
    return ask(f, key, value, fields, limitMillis);
  }

  private Completion ask(
      String f, String key, @Nullable Object value, Map<String, Long> fields, long waitMillis)
      throws IOException, InterruptedException {
    Open asked = opened();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (JsonGenerator json = MAPPER.createGenerator(line)) {
      json.writeStartObject()
          .writeNumberProperty("id", asked.id())
          .writeStringProperty("f", f)
          .writeStringProperty("key", key)
          .writePOJOProperty("value", greeting.text() ? text(value) : value)
          .writeNumberProperty(
              "timeoutMillis", timeoutMillis + fields.getOrDefault(WAIT_MILLIS, 0L));
      new TreeMap<>(fields).forEach(json::writeNumberProperty);
      json.writeEndObject().writeRaw('\n');
    }
    send(line, waitMillis);
    try {
      return machine.await(asked.completion(), Duration.ofMillis(waitMillis));
    } catch (TimeoutException late) {
      String why = silence(asked, waitMillis);
      fail(why);
      throw new IOException(why, late);
    } catch (ExecutionException failed) {
      throw new IOException(why(), failed);
    }
  }

  /** Writing blocks once the pipe is full. At the deadline, killing the program ends that. */
  private void send(ByteArrayOutputStream line, long waitMillis) {
    errorOutput.allowOperation();
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    var _ =
        machine
            .completeAfter(Duration.ofMillis(waitMillis), blocked, true)
            .thenAccept(expired -> {
              if (expired) {
                var _ =
                    machine.start(() ->
                        fail(
                            "the client program did not read its input for " + waitMillis + " ms"));
              }
            });
    try {
      process.getOutputStream().write(line.toByteArray());
      process.getOutputStream().flush();
    } catch (IOException _) {
      // It closed its input; its exit or the timeout will report why.
      LOG.debug("a client program did not read an operation");
    } finally {
      blocked.complete(false);
    }
  }

  private static @Nullable Object text(@Nullable Object value) {
    if (!(value instanceof List<?> elements)) {
      return value instanceof Number ? value.toString() : value;
    }
    List<@Nullable Object> texts = new ArrayList<>();
    elements.forEach(element -> texts.add(text(element)));
    return texts;
  }

  /** Describes a timeout. A program that never answered may flush when its input closes. */
  private String silence(Open asked, long waited) throws InterruptedException {
    String why = "the client program did not answer within " + waited + " ms";
    synchronized (this) {
      late = true;
      if (answered) {
        return why;
      }
      // Set first, so that the exit caused by closing its input is not taken for the reason.
      broken = why + ": " + FLUSH;
    }
    try {
      process.getOutputStream().close();
      var _ = machine.await(asked.completion(), Duration.ofMillis(FLUSH_MILLIS));
      why = "the client program answered only after its input was closed";
    } catch (IOException | ExecutionException | TimeoutException _) {
      why += lastError();
    }
    synchronized (this) {
      broken = why + ": " + FLUSH;
      return broken;
    }
  }

  /** Whether an operation has timed out. */
  public synchronized boolean late() {
    return late;
  }

  /** Why the program is no longer used; empty while it is. */
  public synchronized String why() {
    return broken;
  }

  private synchronized Open opened() throws IOException {
    if (!broken.isEmpty()) {
      throw new IOException(broken);
    }
    Open next = new Open(++lastId, new CompletableFuture<>());
    open.put(next.id(), next);
    answeredBy = "";
    return next;
  }

  /** Ends the program for a mistake in its last line, and returns the exception to throw. */
  public IOException distrusted(String mistake) {
    fail(RefusedAnswers.WRONG_LINE + mistake);
    return new IOException(RefusedAnswers.WRONG_LINE + mistake);
  }

  /** What the program gave as {@code answeredBy} for the latest operation; else empty. */
  public String answeredBy() {
    return answeredBy;
  }

  /** The node's named values in the last completion. */
  public Map<String, String> state() {
    return state;
  }

  /** The line of the last completion. */
  public String lastAnswer() {
    return lastLine;
  }

  @Override
  public void close() {
    fail("the client was closed");
    // Closes the streams, which waits for any write that is still blocked.
    var _ = machine.start(process::destroyForcibly);
  }
}
