package dev.assay.plugin.clients;

import dev.assay.core.spi.Client;
import dev.assay.core.spi.Workload;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnClient;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Runs a workload on blocking clients. */
public final class OperationClients {
  private OperationClients() {}

  /** Opens a client of the node with this name. It may block. */
  public interface Opener {
    OwnClient open(String node) throws Exception;
  }

  /** {@code open} gets a node's name. The clients need no set-up, and block only on the machine. */
  public static Client.Factory of(
      Workload workload, String scope, Function<String, OperationClient> open) {
    return (process, node) ->
        new OwnCalls(
            () -> "",
            () -> open.apply(node),
            WorkloadCalls.of(workload.name(), scope, process),
            null);
  }

  /**
   * A user's clients, which support only the {@code declared} operations.
   *
   * @param notReady why a node cannot be used yet, or the empty string
   */
  public static Client.Factory declaring(
      Set<String> declared,
      String workload,
      String scope,
      UnaryOperator<String> notReady,
      Opener opener) {
    OwnCalls.SetUp setUp =
        declared.contains(OperationClient.SET_UP) ? new OwnCalls.SetUp(scope, workload) : null;
    return (process, node) ->
        new OwnCalls(
            () -> notReady.apply(node),
            () -> opener.open(node),
            WorkloadCalls.of(workload, scope, process, declared::contains),
            setUp);
  }
}
