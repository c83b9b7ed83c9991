package dev.assay.plugin;

import dev.assay.plugin.program.Answers;
import dev.assay.plugin.program.ClientProcess;
import dev.assay.plugin.program.Completion;
import dev.assay.plugin.program.Greeting;
import dev.assay.plugin.program.ReportedError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client that is a program in any language: it reads operations from standard input and writes
 * completions to standard output, as JSON lines (docs/reference/clients.md). If it exits, times out
 * or writes anything but the completion of the open operation, it is no longer trusted: it is
 * killed, and that operation's outcome is unknown.
 */
public final class ProgramClient implements OwnClient, OperationClient {
  /** Many programs may start at once on a busy machine. */
  private static final long START_MILLIS = 30_000;

  /** The operations whose completion must have a value, if only null. */
  private static final Set<String> WITH_VALUE =
      Set.of("read", "elements", "count", "list", "dequeue", "members", "discover", "view");

  private final ClientProcess process;

  /** The fields that each operation has, and those that only the next one has in addition. */
  private final Map<String, Long> usual;

  private final Map<String, Long> next = new ConcurrentHashMap<>();

  private volatile UnaryOperator<String> names = UnaryOperator.identity();

  /** Internal: use {@link #start}. */
  public ProgramClient(ClientProcess process) {
    this(process, Map.of());
  }

  private ProgramClient(ClientProcess process, Map<String, Long> usual) {
    this.process = process;
    this.usual = usual;
  }

  /**
   * Starts a program for the node at {@code address}, and waits up to 30 s for it to answer a first
   * read, so that startup does not count toward an operation. Throws if either fails.
   */
  public static ProgramClient start(String address, List<String> words) throws IOException {
    return ready(ClientProcess.start(address, words, ClientProcess.TIMEOUT_MILLIS, true), Map.of());
  }

  /**
   * Internal: like {@link #start}, for a running program whose operations all have these fields.
   */
  public static ProgramClient ready(ClientProcess process, Map<String, Long> fields)
      throws IOException {
    try {
      process.awaitReady(START_MILLIS, fields);
      return new ProgramClient(process, fields);
    } catch (IOException e) {
      process.close();
      throw e;
    } catch (InterruptedException _) {
      process.close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted before the client program was ready");
    }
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

  /** Internal: the running program. */
  public ClientProcess process() {
    return process;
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
      throw process.distrusted(
          "a line that is not a completion: its value is " + Completion.shown("" + answer));
    }
    return answer;
  }

  @Override
  public @Nullable Object await(String f, String key, @Nullable Object value, Duration patience)
      throws IOException, InterruptedException {
    addToNext(ClientProcess.WAIT_MILLIS, patience.toMillis());
    return call(f, key, value);
  }

  /** Internal: gives the next operation a field, if its value is positive. */
  public void addToNext(String name, long value) {
    if (value > 0) {
      next.put(name, value);
    }
  }

  private Completion ask(String f, String key, @Nullable Object value)
      throws IOException, InterruptedException {
    Map<String, Long> fields = new HashMap<>(usual);
    fields.putAll(next);
    next.clear();
    return process.ask(f, key, value, fields);
  }

  /** Like {@link #call}, but also accepts objects and fractions, as a user's workload may. */
  public @Nullable Object callForAnyValue(String f, String key, @Nullable Object value)
      throws IOException, InterruptedException {
    Completion completion = done(ask(f, key, value));
    if (!completion.hasValue() && WITH_VALUE.contains(f)) {
      throw process.distrusted(
          "a line that completed a %s without a value: %s"
              .formatted(f, Completion.shown(process.lastAnswer())));
    }
    return completion.value();
  }

  /** Keeps every digit of a fraction, since rounding could make two values equal. */
  public @Nullable Object callForExactValue(String f, String key)
      throws IOException, InterruptedException {
    var _ = callForAnyValue(f, key, null);
    Map<?, ?> line =
        JsonMapper.shared()
            .readerFor(Map.class)
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .readValue(process.lastAnswer());
    return line.get("value");
  }

  @Override
  public void write(String key, long value) throws IOException, InterruptedException {
    var _ = call("write", key, value);
  }

  @Override
  public boolean cas(String key, long expected, long value)
      throws IOException, InterruptedException {
    Completion completion = ask("cas", key, List.of(expected, value));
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
    String answeredBy = process.answeredBy();
    return answeredBy.isEmpty() ? "" : names.apply(answeredBy);
  }

  private static Completion done(Completion completion) throws IOException {
    return switch (completion.type()) {
      case OK -> completion;
      case FAIL -> throw failure(completion);
      case INFO -> throw completion.unknown();
    };
  }

  private static NotDoneException failure(Completion completion) {
    String error = completion.error();
    String message = NotDoneException.REFUSALS.contains(error) ? error : completion.report();
    Boolean answered =
        error.equals(NotDoneException.CANCELLED) ? Boolean.FALSE : completion.answered();
    NotDoneException failure =
        answered == null ? new NotDoneException(message) : new NotDoneException(message, answered);
    failure.initCause(new ReportedError(error));
    return failure;
  }

  @Override
  public void close() {
    process.close();
  }
}
