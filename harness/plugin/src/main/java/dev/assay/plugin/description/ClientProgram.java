package dev.assay.plugin.description;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.Answers;
import dev.assay.plugin.program.ClientProcess;
import dev.assay.plugin.program.Greeting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Starts the client program of a description. With {@code --client}, its operations also stand for
 * the hooks that change the members.
 */
record ClientProgram(Description description, Map<String, String> settings) implements Membership {
  /** The exit code for wrong arguments, such as a class that does not exist. */
  private static final int USAGE = 64;

  /** Stands for the greeting if there is no program, as in a group that clients do not use. */
  private static final Greeting NO_PROGRAM =
      new Greeting(Set.of(), false, "", "", 0, "", true, 0, 0, Set.of());

  /** Starts the program once, without a server. */
  Greeting greeting() {
    return description.client.program.isEmpty()
        ? NO_PROGRAM
        : Greeting.of(words(description.placeholders.withoutCluster(settings)));
  }

  /** Starts the program with these values of the placeholders, and waits until it is ready. */
  ProgramClient start(Map<String, String> values) throws IOException {
    return ProgramClient.ready(launch(values), Map.of());
  }

  /** Starts the program with these values, and does not wait. */
  ClientProcess launch(Map<String, String> values) throws IOException {
    String address = Objects.requireNonNull(values.get("address"));
    return ClientProcess.start(address, words(values), ClientProcess.TIMEOUT_MILLIS, true);
  }

  /**
   * Reports a program that fails before its greeting. Otherwise it would count as a register-only
   * client, and be retried until the cluster's start times out.
   */
  void requireStartable() {
    if (!greeting().operations().equals(Greeting.NONE.operations())) {
      return;
    }
    Hook trial =
        new Hook(
            description.name, description.client.program.orElseThrow(), Duration.ofSeconds(10));
    try {
      Hook.Result end =
          trial.run(values(description.placeholders.withoutCluster(settings)), trial.timeout());
      Arguments.refuse(end.status() == USAGE, "the client program " + end.outcome());
      if (end.status() > 0 && !end.output().contains("\"operations\"")) {
        throw new IOException(
            "run without a server, the client program wrote no greeting (operation list) and "
                + end.outcome());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private List<String> words(Map<String, String> given) {
    return Placeholders.words(description.client.program.orElseThrow(), values(given));
  }

  private Map<String, String> values(Map<String, String> placeholders) {
    return description.client.values(placeholders, description.lease);
  }

  @Override
  public List<String> members(NodePlan asked) throws IOException, InterruptedException {
    return Answers.list(ask(asked, "members", "")).stream().map(String::valueOf).toList();
  }

  @Override
  public void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    var _ = ask(asked, "leave", member.name());
  }

  @Override
  public void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    var _ = ask(asked, "join", member.name());
  }

  /** Omits the first read, which a node that is no member may never answer. */
  private @Nullable Object ask(NodePlan node, String f, String key)
      throws IOException, InterruptedException {
    String address = "127.0.0.1:" + node.clientPort();
    List<String> words = words(description.placeholders.atAddress(address));
    try (ClientProcess process =
        ClientProcess.start(address, words, ClientProcess.TIMEOUT_MILLIS, false)) {
      return new ProgramClient(process).call(f, key, null);
    }
  }
}
