package dev.assay.plugin;

import dev.assay.checker.exercise.ErrorWords;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.judge.RefusedAnswers;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ClientLog;
import dev.assay.core.run.HelperMark;
import dev.assay.core.run.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client that is a program in any language: it reads operations from standard input and writes
 * completions to standard output, as JSON lines (docs/reference/clients.md). If it exits, times out
 * or writes anything but the completion of the open operation, it is no longer trusted: it is
 * killed, and that operation's outcome is unknown. A {@linkplain ClientSite resident} program has
 * no timeout, since the runner knows whether a fault is blocking it.
 */
public final class ProgramClient implements OwnClient, OperationClient {
  /** The environment variable that holds {@code host:port} of the node. */
  public static final String ADDRESS_VARIABLE = "ASSAY_ADDRESS";

  private static final Logger LOG = LoggerFactory.getLogger(ProgramClient.class);
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final long TIMEOUT_MILLIS = 4_000;
  private static final int SHOWN = 200;

  /** How long to wait for the last error output of a program that has exited. */
  private static final Duration ERRORS_LIMIT = Duration.ofMillis(500);

  /** Many programs may start at once on a busy machine. */
  private static final long START_MILLIS = 30_000;

  /** Longer than any run, which closes its clients. */
  private static final long RESIDENT_MILLIS = Duration.ofDays(30).toMillis();

  /** A register that is never written. */
  private static final String READY = "assay-ready";

  private static final String FLUSH =
      "it must write a line for each operation, and flush its output after each line";

  /** Buffered output arrives within this time after the program's input is closed. */
  private static final long FLUSH_MILLIS = 500;

  /** The operations whose completion must have a value, if only null. */
  private static final Set<String> WITH_VALUE =
      Set.of("read", "elements", "count", "list", "dequeue", "members", "discover", "view");

  /** A virtual thread that reads a pipe occupies a carrier, of which there are 256 at most. */
  private static final ThreadFactory READERS =
      Thread.ofPlatform().daemon().name("client-program").factory();

  private final Machine machine = Machine.current();
  private final Process process;
  private final long timeoutMillis;
  private final long limitMillis;

  /** How long the current operation may wait for a lock; 0 if it is no such request. */
  private volatile long patienceMillis;

  private final CompletableFuture<Boolean> errorsRead = new CompletableFuture<>();
  private final ErrorOutput errorOutput;
  private volatile String answeredBy = "";
  private volatile String lastLine = "";
  private volatile Map<String, String> state = Map.of();
  private volatile UnaryOperator<String> names = UnaryOperator.identity();
  private @Nullable Open open;
  private volatile Greeting greeting = Greeting.NONE;
  private long lastId;
  private boolean answered;
  private boolean late;
  private String broken = "";

  /** The operation that awaits its completion. */
  private record Open(long id, CompletableFuture<Completion> completion) {}

  private ProgramClient(Process process, long timeoutMillis, boolean log) {
    this.process = process;
    this.timeoutMillis = timeoutMillis;
    this.limitMillis = ClientSite.current().isPresent() ? RESIDENT_MILLIS : timeoutMillis;
    this.errorOutput =
        new ErrorOutput(
            log ? line -> LOG.info("client program {}: {}", process.pid(), line) : _ -> {},
            ClientLog.current());
  }

  /**
   * Starts a program for the node at {@code address}, and waits up to 30 s for it to answer a first
   * read, so that startup does not count toward an operation. Throws if either fails.
   */
  public static ProgramClient start(String address, List<String> words) throws IOException {
    ProgramClient client = start(address, words, TIMEOUT_MILLIS, true);
    try {
      client.awaitReady(START_MILLIS);
      return client;
    } catch (IOException e) {
      client.close();
      throw e;
    } catch (InterruptedException _) {
      client.close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted before the client program was ready");
    }
  }

  /** Any completion but {@code info}, which retires a program, shows that it is usable. */
  void awaitReady(long millis) throws IOException, InterruptedException {
    Completion completion = ask("read", READY, null, millis);
    if (completion.type() == Completion.Type.INFO) {
      throw completion.unknown();
    }
  }

  /** Does not wait. With {@code log}, the first lines of its standard error are logged. */
  static ProgramClient start(String address, List<String> words, long timeoutMillis, boolean log)
      throws IOException {
    ProcessBuilder builder = builder(address, words);
    Optional<ClientSite> site = ClientSite.current();
    Process process =
        site.isPresent() ? site.get().launch(builder) : Machine.current().launch(builder);
    ProgramClient client = new ProgramClient(process, timeoutMillis, log);
    var _ = client.machine.start(READERS, client::readErrors);
    var _ = client.machine.start(READERS, client::listen);
    return client;
  }

  /** The operations that a program declares, for {@link OwnServer#operations}. */
  public static Set<String> operations(List<String> words) {
    return Greeting.of(words).operations();
  }

  /** The size that a program declares, for {@link OwnServer#largestValue}. */
  public static int largestValue(List<String> words) {
    return Greeting.of(words).largestValue();
  }

  /** The lease that a program declares, for {@link OwnServer#lease}. */
  public static Duration lease(List<String> words) {
    return Duration.ofMillis(Greeting.of(words).leaseMillis());
  }

  boolean declares(String... operations) {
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
    Open awaited = open;
    if (awaited == null || completion.id() != awaited.id()) {
      throw new IllegalArgumentException(
          "a completion of the operation %d, which is not pending: %s"
              .formatted(completion.id(), Completion.shown(line)));
    }
    open = null;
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
    if (open != null) {
      open.completion().completeExceptionally(new IOException(broken));
      open = null;
    }
    machine.kill(process);
  }

  private Completion ask(String f, String key, @Nullable Object value, long waitMillis)
      throws IOException, InterruptedException {
    Open asked = opened();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try (JsonGenerator json = MAPPER.createGenerator(line)) {
      json.writeStartObject()
          .writeNumberProperty("id", asked.id())
          .writeStringProperty("f", f)
          .writeStringProperty("key", key)
          .writePOJOProperty("value", greeting.text() ? text(value) : value)
          .writeNumberProperty("timeoutMillis", timeoutMillis + patienceMillis);
      if (patienceMillis > 0) {
        json.writeNumberProperty("waitMillis", patienceMillis);
      }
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
  synchronized boolean late() {
    return late;
  }

  /** Why the program is no longer used; empty while it is. */
  synchronized String why() {
    return broken;
  }

  private synchronized Open opened() throws IOException {
    if (!broken.isEmpty()) {
      throw new IOException(broken);
    }
    Open next = new Open(++lastId, new CompletableFuture<>());
    open = next;
    answeredBy = "";
    return next;
  }

  @Override
  public @Nullable Long read(String key) throws IOException, InterruptedException {
    return Answers.number(call("read", key, null));
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, InterruptedException {
    Object answer = callForAnyValue(f, key, value);
    boolean integer = answer instanceof Long || answer instanceof Integer;
    if (answer instanceof Map<?, ?> || (answer instanceof Number && !integer)) {
      throw distrusted(
          "a line that is not a completion: its value is " + Completion.shown("" + answer));
    }
    return answer;
  }

  @Override
  public @Nullable Object await(String f, String key, @Nullable Object value, Duration patience)
      throws IOException, InterruptedException {
    patienceMillis = patience.toMillis();
    try {
      return call(f, key, value);
    } finally {
      patienceMillis = 0;
    }
  }

  /** Like {@link #call}, but also accepts objects and fractions, as a user's workload may. */
  @Nullable Object callForAnyValue(String f, String key, @Nullable Object value)
      throws IOException, InterruptedException {
    Completion completion = done(ask(f, key, value, limitMillis));
    if (!completion.hasValue() && WITH_VALUE.contains(f)) {
      throw distrusted(
          "a line that completed a %s without a value: %s"
              .formatted(f, Completion.shown(lastLine)));
    }
    return completion.value();
  }

  /** Keeps every digit of a fraction, since rounding could make two values equal. */
  @Nullable Object callForExactValue(String f, String key)
      throws IOException, InterruptedException {
    var _ = callForAnyValue(f, key, null);
    Map<?, ?> line =
        MAPPER
            .readerFor(Map.class)
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .readValue(lastLine);
    return line.get("value");
  }

  private IOException distrusted(String mistake) {
    fail(RefusedAnswers.WRONG_LINE + mistake);
    return new IOException(RefusedAnswers.WRONG_LINE + mistake);
  }

  @Override
  public void write(String key, long value) throws IOException, InterruptedException {
    var _ = call("write", key, value);
  }

  @Override
  public boolean cas(String key, long expected, long value)
      throws IOException, InterruptedException {
    Completion completion = ask("cas", key, List.of(expected, value), limitMillis);
    if (completion.type() == Completion.Type.FAIL && completion.error().equals("mismatch")) {
      return false;
    }
    done(completion);
    return true;
  }

  /**
   * Sets how the program's {@code answeredBy}, such as an address, is turned into a node's name.
   * Returns this client.
   */
  public ProgramClient naming(UnaryOperator<String> nodeNames) {
    names = nodeNames;
    return this;
  }

  @Override
  public String answeredBy() {
    return answeredBy.isEmpty() ? "" : names.apply(answeredBy);
  }

  /** The node's named values in the last completion. */
  public Map<String, String> state() {
    return state;
  }

  /** The line of the last completion. */
  public String lastAnswer() {
    return lastLine;
  }

  private static Completion done(Completion completion) throws IOException {
    return switch (completion.type()) {
      case OK -> completion;
      case FAIL -> throw completion.failure();
      case INFO -> throw completion.unknown();
    };
  }

  @Override
  public void close() {
    fail("the client was closed");
    // Closes the streams, which waits for any write that is still blocked.
    var _ = machine.start(process::destroyForcibly);
  }

  /**
   * A client program's result for an operation. {@code hasValue} is true for an explicit {@code
   * null} too. {@code error} explains a failure or an unknown outcome, and may be empty. {@code
   * answered} is null, and {@code answeredBy} empty, if the program did not state them.
   */
  record Completion(
      long id,
      Type type,
      boolean hasValue,
      @Nullable Object value,
      String error,
      @Nullable Boolean answered,
      String answeredBy,
      Map<String, String> state) {

    enum Type {
      OK,
      FAIL,
      INFO
    }

    /** Parses a line; the {@code IllegalArgumentException}'s message is to follow "wrote". */
    static Completion parse(String line) {
      JsonNode json;
      try {
        json = MAPPER.readTree(line);
      } catch (JacksonException _) {
        throw new IllegalArgumentException("a line that is not JSON: " + shown(line));
      }
      JsonNode id = json.path("id");
      JsonNode value = json.path("value");

      if (!json.isObject() || !id.isIntegralNumber() || !id.canConvertToLong()) {
        throw new IllegalArgumentException("a line that is not a completion: " + shown(line));
      }
      // A word such as "expired" keeps its meaning, even if a password equals it.
      String error = json.path("error").asString("");
      return new Completion(
          id.longValue(),
          type(json.path("type").asString(""), line),
          !value.isMissingNode(),
          value.isMissingNode() ? null : MAPPER.treeToValue(value, Object.class),
          ErrorWords.isCode(error) ? error : shown(error),
          json.path("answered").isBoolean() ? json.path("answered").booleanValue() : null,
          json.path("answeredBy").isString() ? cut(json.path("answeredBy").asString()) : "",
          named(json.path("state"), line));
    }

    private static Map<String, String> named(JsonNode state, String line) {
      Map<String, String> values = new LinkedHashMap<>();
      if (!state.isObject()) {
        return values;
      }
      // A tree has only the last value of a repeated name.
      try (JsonParser parser = MAPPER.createParser(line)) {
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
          if (token == JsonToken.PROPERTY_NAME
              && parser.streamReadContext().getNestingDepth() == 2
              && "state".equals(parser.streamReadContext().getParent().currentName())) {
            String name = parser.currentName();
            JsonToken value = parser.nextToken();
            String text = value == JsonToken.VALUE_NULL ? "" : parser.getString();
            values.merge(
                name,
                value.isScalarValue() ? text : NodeState.UNCLEAR,
                (one, other) -> one.equals(other) ? one : NodeState.UNCLEAR);
          }
        }
      }
      return values;
    }

    IOException unknown() {
      return new IOException(report());
    }

    /** The text of many a timeout, such as Python's {@code TimeoutError}, is empty. */
    private String report() {
      String word = type.name().toLowerCase(Locale.ROOT);
      return error.isBlank()
          ? "the client program answered " + word + " and left its error empty"
          : "the client reports: " + error;
    }

    NotDoneException failure() {
      String message = NotDoneException.REFUSALS.contains(error) ? error : report();
      return answered == null
          ? new NotDoneException(message)
          : new NotDoneException(message, answered);
    }

    private static Type type(String word, String line) {
      for (Type type : Type.values()) {
        if (word.equals(type.name().toLowerCase(Locale.ROOT))) {
          return type;
        }
      }
      throw new IllegalArgumentException("a line that is not a completion: " + shown(line));
    }

    private static String shown(String text) {
      return cut(Secrets.masked(text));
    }

    private static String cut(String text) {
      return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
  }
}
