package dev.assay.plugin.clients;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.assay.checker.Checker;
import dev.assay.checker.history.History;
import dev.assay.core.machine.EmulatedMachine;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.JvmFlags;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.clients.HostMessages.Kind;
import dev.assay.plugin.clients.HostMessages.Message;
import dev.assay.plugin.program.ErrorOutput;
import dev.assay.workloads.Workloads;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.commons.io.ByteOrderMark;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * A JVM that runs all Java clients of one system on virtual time, where their libraries' threads,
 * clocks and sockets are emulated like a node's. It starts with the first request.
 *
 * <p>Only the threads of an {@link EmulatedMachine} may call it. They take turns, so it needs no
 * locks.
 */
public final class ClientJvm {
  private static final Logger LOG = LoggerFactory.getLogger(ClientJvm.class);

  /** Callers give up much earlier, and interrupt the waiting thread. */
  private static final Duration REPLY_LIMIT = Duration.ofMinutes(10);

  private static final Duration EXIT_LIMIT = Duration.ofSeconds(1);

  /** One class from each jar that clients share with the harness. */
  private static final List<Class<?>> SHARED =
      List.of(
          OwnClient.class,
          Machine.class,
          Checker.class,
          History.class,
          Workloads.class,
          Logger.class,
          ByteOrderMark.class,
          JsonNode.class,
          JsonParser.class,
          JsonProperty.class);

  private final Program program;
  private final Map<Long, CompletableFuture<Message>> awaited = new HashMap<>();
  private final Deque<byte[]> unsent = new ArrayDeque<>();
  private final ErrorOutput errors =
      new ErrorOutput(line -> LOG.info("Java clients: {}", line), _ -> {});
  private @Nullable Process process;
  private String lost = "";
  private long lastId;

  /**
   * What the JVM runs.
   *
   * @param main a class whose main method calls {@link ClientHost#serve}
   * @param jars the class path besides the harness's own classes
   */
  public record Program(
      Class<?> main, List<Path> jars, List<String> arguments, Map<String, String> environment) {}

  public ClientJvm(Program program) {
    this.program = program;
  }

  /** Whether the calling thread can reach the nodes only through such a JVM. */
  public static boolean isNeeded() {
    return Machine.current() instanceof EmulatedMachine;
  }

  private static EmulatedMachine machine() {
    return (EmulatedMachine) Machine.current();
  }

  public static Path path(URL file) {
    return Path.of(URI.create(file.toString()));
  }

  /** Calls {@link ClientHost.Code#query}. */
  public @Nullable Object query(String name, Object... arguments)
      throws IOException, InterruptedException {
    return result(ask(Message.of(Kind.QUERY, ++lastId, name, List.of(arguments))));
  }

  /** Calls {@link ClientHost.Code#open}. */
  public OperationClient open(Object... arguments) throws IOException, InterruptedException {
    Remote client = new Remote(++lastId);
    try {
      var _ = result(ask(new Message(Kind.OPEN, client.id, List.of(arguments))));
      return client;
    } catch (IOException | InterruptedException e) {
      // After an interrupt it may still open.
      client.close();
      throw e;
    }
  }

  /** Stands for a client in the JVM. */
  private final class Remote implements OperationClient {
    private final long id;
    private String answeredBy = "";
    private boolean closed;

    Remote(long id) {
      this.id = id;
    }

    @Override
    public @Nullable Object call(String f, String key, @Nullable Object value)
        throws IOException, InterruptedException {
      return perform(Message.of(Kind.CALL, ++lastId, id, f, key, value));
    }

    @Override
    public @Nullable Object await(String f, String key, @Nullable Object value, Duration patience)
        throws IOException, InterruptedException {
      return perform(Message.of(Kind.CALL, ++lastId, id, f, key, patience.toMillis(), value));
    }

    private @Nullable Object perform(Message request) throws IOException, InterruptedException {
      answeredBy = "";
      if (closed) {
        throw new NotDoneException("the client was closed");
      }
      Message reply = ask(request);
      answeredBy = reply.text(0);
      return result(reply);
    }

    @Override
    public String answeredBy() {
      return answeredBy;
    }

    @Override
    public void close() throws IOException {
      if (!closed) {
        closed = true;
        send(Message.of(Kind.CLOSE, id));
      }
    }
  }

  private static @Nullable Object result(Message reply) throws IOException {
    Object last = reply.values().getLast();
    return switch (reply.kind()) {
      case DONE -> last;
      case NOT_DONE ->
          throw last instanceof Boolean answered
              ? new NotDoneException(reply.text(1), answered)
              : new NotDoneException(reply.text(1));
      default -> throw new IOException(reply.text(1));
    };
  }

  private Message ask(Message request) throws IOException, InterruptedException {
    CompletableFuture<Message> reply = new CompletableFuture<>();
    send(request);
    awaited.put(request.id(), reply);
    try {
      return machine().await(reply, REPLY_LIMIT);
    } catch (TimeoutException | ExecutionException | InterruptedException e) {
      awaited.remove(request.id());
      send(Message.of(Kind.INTERRUPT, request.id()));
      if (e instanceof InterruptedException interrupt) {
        throw interrupt;
      }
      throw new IOException(ErrorText.of(e), e);
    }
  }

  /** Never waits, so that an interrupt of the caller cannot leave half a message in the pipe. */
  private void send(Message message) throws IOException {
    if (process == null && lost.isEmpty()) {
      start();
    }
    if (!lost.isEmpty()) {
      throw new IOException(lost);
    }
    errors.allowOperation();
    unsent.add(HostMessages.bytes(message));
    if (unsent.size() == 1) {
      var _ = machine().start(this::write);
    }
  }

  private void write() {
    try {
      for (; !unsent.isEmpty(); unsent.remove()) {
        Objects.requireNonNull(process).getOutputStream().write(unsent.element());
      }
    } catch (IOException _) {
      // The reader reports that the JVM has ended.
    }
  }

  private void start() {
    try {
      ProcessBuilder builder = new ProcessBuilder(command());
      builder.environment().putAll(program.environment);
      Process started = machine().launch(builder);
      process = started;
      var _ = machine().start(() -> readErrors(started));
      var _ = machine().start(() -> read(started));
    } catch (IOException e) {
      lose("did not start: " + ErrorText.of(e));
    }
  }

  /** The JVM runs copies of the jars, so that a replay does not depend on where Assay is. */
  private List<String> command() throws IOException {
    Stream<Path> shared =
        SHARED.stream().map(each -> path(each.getProtectionDomain().getCodeSource().getLocation()));
    List<String> classPath = new ArrayList<>();
    for (Path jar : Stream.concat(shared, program.jars.stream()).distinct().toList()) {
      classPath.add(machine().copyIn(jar));
    }
    List<String> words = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    words.addAll(JvmFlags.of("native", "unsafe", "collector", "node", "clients"));
    words.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    words.add(program.main.getName());
    words.addAll(program.arguments);
    return words;
  }

  private void read(Process jvm) {
    DataInputStream in = new DataInputStream(new BufferedInputStream(jvm.getInputStream()));
    try {
      while (true) {
        Message reply = HostMessages.read(in);
        CompletableFuture<Message> waiter = awaited.remove(reply.id());
        var _ = waiter != null && waiter.complete(reply);
      }
    } catch (EOFException _) {
      lose(ended(jvm));
    } catch (IOException e) {
      lose("failed: " + ErrorText.of(e));
    }
  }

  private static String ended(Process jvm) {
    try {
      return jvm.waitFor(EXIT_LIMIT) ? "exited with status " + jvm.exitValue() : "fell silent";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "fell silent";
    }
  }

  private void readErrors(Process jvm) {
    try (InputStream in = jvm.getErrorStream()) {
      if (!errors.drain(in)) {
        lose("flooded its standard error");
      }
    } catch (IOException e) {
      LOG.debug("stopped reading the stderr of the Java clients: {}", e.toString());
    }
  }

  /** Without clients, the nodes would seem to have stopped serving. */
  private void lose(String how) {
    if (lost.isEmpty()) {
      lost = "The JVM of the Java clients " + how;
      String last = errors.last().isEmpty() ? "" : " Its last output: " + errors.last();
      machine().abandon(lost + ", so Assay ended the run. This is no fault of the server." + last);
    }
  }
}
