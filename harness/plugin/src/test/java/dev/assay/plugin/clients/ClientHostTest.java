package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Nil;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.clients.HostMessages.Kind;
import dev.assay.plugin.clients.HostMessages.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ClientHostTest {
  private static final long CLIENT = 1;
  private static final Message OPEN = Message.of(Kind.OPEN, CLIENT, "address");

  private final ByteArrayOutputStream replies = new ByteArrayOutputStream();
  private final List<String> seen = new ArrayList<>();

  /** Its operations are named after their outcomes. */
  private final class Scripted implements OperationClient, ClientHost.Code {
    @Override
    public @Nullable Object call(String f, String key, @Nullable Object value) throws IOException {
      seen.add(f);
      return switch (f) {
        case "refused" -> throw new NotDoneException(NotDoneException.HELD);
        case "down" -> throw new NotDoneException("no leader", false);
        case "lost" -> throw new SocketTimeoutException();
        case "broken" -> throw new NoClassDefFoundError("Driver");
        default -> value;
      };
    }

    @Override
    public String answeredBy() {
      return "n2";
    }

    @Override
    public void close() {
      seen.add("closed");
    }

    @Override
    public Object query(String name, List<?> arguments) {
      return name + arguments;
    }

    @Override
    public OwnClient open(List<?> arguments) {
      return this;
    }
  }

  private void serve(Executor threads, Message... requests) throws IOException {
    ByteArrayOutputStream in = new ByteArrayOutputStream();
    for (Message request : requests) {
      in.writeBytes(HostMessages.bytes(request));
    }
    new ClientHost(new Scripted(), threads, replies)
        .serve(new ByteArrayInputStream(in.toByteArray()));
  }

  private List<Message> replies() throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(replies.toByteArray()));
    List<Message> all = new ArrayList<>();
    while (in.available() > 0) {
      all.add(HostMessages.read(in));
    }
    return all;
  }

  private static Message call(long id, String f) {
    return Message.of(Kind.CALL, id, CLIENT, f, "key", null);
  }

  @Test
  void aValueKeepsItsTypesInBothDirections() throws IOException {
    List<?> value =
        Arrays.<@Nullable Object>asList(
            1L, "1", null, Nil.NIL, 0.5, true, "ä".repeat(70_000), Map.of(7L, List.of(-1L)));
    serve(Runnable::run, OPEN, Message.of(Kind.CALL, 2, CLIENT, "echo", "key", value));
    assertThat(replies().getLast()).isEqualTo(Message.of(Kind.DONE, 2, "n2", value));
  }

  @Test
  void onlyANotDoneExceptionIsDefinite() throws IOException {
    serve(
        Runnable::run,
        OPEN,
        call(2, "refused"),
        call(3, "down"),
        call(4, "lost"),
        call(5, "broken"));
    assertThat(replies())
        .endsWith(
            Message.of(Kind.NOT_DONE, 2, "n2", "held", null),
            Message.of(Kind.NOT_DONE, 3, "n2", "no leader", false),
            Message.of(Kind.FAILED, 4, "n2", "timed out"),
            Message.of(Kind.FAILED, 5, "", "NoClassDefFoundError: Driver"));
  }

  @Test
  void aClientThatOpensAfterItWasClosedIsClosed() throws IOException {
    List<Runnable> late = new ArrayList<>();
    serve(late::add, OPEN, Message.of(Kind.CLOSE, CLIENT));
    while (!late.isEmpty()) {
      late.removeFirst().run();
    }
    assertThat(seen).containsExactly("closed");
  }

  @Test
  void anInterruptEndsOnlyItsOwnRequest() throws IOException {
    List<Runnable> late = new ArrayList<>();
    serve(
        late::add,
        Message.of(Kind.QUERY, 1, "ready", List.of("n1")),
        Message.of(Kind.QUERY, 2, "ready", List.of("n2")),
        Message.of(Kind.INTERRUPT, 1));
    late.forEach(Runnable::run);
    assertThat(replies()).containsExactly(Message.of(Kind.DONE, 2, "", "ready[n2]"));
  }

  @Test
  void strayOutputIsNoMessage() {
    byte[] line = "Error: could not create the JVM".getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> HostMessages.read(new DataInputStream(new ByteArrayInputStream(line))))
        .hasMessageContaining("not a message");
  }
}
