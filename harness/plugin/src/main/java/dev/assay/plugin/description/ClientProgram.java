package dev.assay.plugin.description;

import dev.assay.plugin.Node;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.ProgramClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Adapts a description's client program for {@link dev.assay.plugin.OwnSystem}. It takes a node's
 * name in place of an address; {@code values} maps that name to the placeholders' values. {@code
 * names} maps a node's address to its name, and leaves other text as it is.
 */
record ClientProgram(
    Description description,
    Map<String, String> settings,
    Function<String, Map<String, String>> values,
    UnaryOperator<String> names)
    implements OwnServer {
  private static final Set<String> WITHOUT_GREETING = Set.of("read", "write", "cas");

  @Override
  public String name() {
    return description.name;
  }

  @Override
  public List<String> command(Node node) {
    throw new UnsupportedOperationException("DescribedSystem starts the nodes");
  }

  @Override
  public boolean ready(String node) {
    return true;
  }

  @Override
  public OwnClient open(String node) throws IOException {
    return start(values.apply(node)).naming(names);
  }

  ProgramClient start(Map<String, String> given) throws IOException {
    return ProgramClient.start(Objects.requireNonNull(given.get("address")), words(given));
  }

  @Override
  public Set<String> operations() {
    return description.client.program.isEmpty()
        ? Set.of()
        : ProgramClient.operations(words(description.placeholders.withoutCluster(settings)));
  }

  @Override
  public Duration lease() {
    return description.client.program.isEmpty()
        ? Duration.ZERO
        : ProgramClient.lease(words(description.placeholders.withoutCluster(settings)));
  }

  @Override
  public int largestValue() {
    return description.client.program.isEmpty()
        ? 0
        : ProgramClient.largestValue(words(description.placeholders.withoutCluster(settings)));
  }

  /**
   * Reports a program that fails before its greeting. Otherwise it would count as a register-only
   * client, and be retried until the cluster's start times out.
   */
  void requireStartable() {
    if (!operations().equals(WITHOUT_GREETING)) {
      return;
    }
    Hook trial = new Hook(name(), description.client.program.orElseThrow(), Duration.ofSeconds(10));
    try {
      Hook.Result end =
          trial.run(description.placeholders.withoutCluster(settings), trial.timeout());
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
    return Placeholders.words(description.client.program.orElseThrow(), given);
  }

  @Override
  public String logFiles() {
    return description.claims.checkedFiles();
  }
}
