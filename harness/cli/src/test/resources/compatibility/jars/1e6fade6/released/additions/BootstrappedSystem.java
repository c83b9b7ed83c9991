package released.additions;

import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.Violation;
import dev.assay.plugin.OwnSystem;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Serves only after {@link #initialize}, returns wrong values, and explains the violation. */
public final class BootstrappedSystem implements SystemUnderTest {
  private final VolatileRegisters registers = new VolatileRegisters();
  private final OwnSystem system = new OwnSystem(registers);
  private volatile boolean initialized;

  @Override
  public String name() {
    return "bootstrapped";
  }

  @Override
  public List<String> peerPorts() {
    return List.of();
  }

  @Override
  public long recoveryMillis() {
    return system.recoveryMillis();
  }

  @Override
  public Command command(NodePlan plan) {
    return system.command(plan);
  }

  @Override
  public void initialize(List<NodePlan> nodes, BooleanSupplier allRun) {
    registers.readError = 1_000_000_000;
    initialized = allRun.getAsBoolean() && !nodes.getFirst().listenHost().isEmpty();
  }

  @Override
  public long initMillis() {
    return 10_000;
  }

  @Override
  public boolean followsLeader() {
    return true;
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return new NodeStatus(initialized, "leader", 1, "");
  }

  @Override
  public String knownCause(Violation violation) {
    return violation.of("linearizable") && !violation.afterRestart()
        ? "the known read error of %d node".formatted(violation.nodes())
        : "";
  }

  @Override
  public Optional<Client.Factory> clients(
      Function<String, String> address, String scope, long timeoutMillis) {
    return system.clients(address, scope, timeoutMillis);
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    return system.sessions(address, timeoutMillis);
  }
}
