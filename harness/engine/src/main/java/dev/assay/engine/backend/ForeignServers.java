package dev.assay.engine.backend;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Attaches a built-in client to servers that the user has configured, once they are started. */
record ForeignServers(SystemDefinition system, ClientSecurity security)
    implements Abilities.Bootstrap {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** A description attaches its own client. */
  static SystemDefinition attaching(SystemDefinition system, RunSpec.Own own) {
    if (!(own.file() + own.client()).isEmpty()) {
      return system;
    }
    ClientSecurity security = UsageException.unlessGiven(() -> ClientSecurity.read(own.connect()));
    return system.with(Abilities.Bootstrap.class, new ForeignServers(system, security));
  }

  @Override
  public long initMillis() {
    return system.claims().recoveryMillis();
  }

  @Override
  public void initialize(List<NodePlan> nodes, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    Map<String, InetSocketAddress> addresses = new TreeMap<>();
    for (NodePlan node : nodes) {
      addresses.put(
          node.name(), InetSocketAddress.createUnresolved("127.0.0.1", node.clientPort()));
    }
    Machine machine = Machine.current();
    long deadline = machine.nanos() + Duration.ofMillis(initMillis()).toNanos();
    while (true) {
      try {
        var _ = system.clients().attach(system, new RunningCluster(addresses, security));
        return;
      } catch (IOException e) {
        if (machine.nanos() > deadline || !allRun.getAsBoolean()) {
          throw e;
        }
        machine.sleep(PAUSE);
      }
    }
  }
}
