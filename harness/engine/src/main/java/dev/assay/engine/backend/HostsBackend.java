package dev.assay.engine.backend;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.ssh.Host;
import dev.assay.cluster.ssh.HostCluster;
import dev.assay.cluster.ssh.Hosts;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Recording;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** One node on each of the user's hosts, reached over SSH. */
final class HostsBackend extends RealBackend {
  HostsBackend() {
    super("ssh", "no hosts: give --hosts HOST,...");
  }

  /** One host for each node; throws {@link UsageException} if there are fewer. */
  private static List<Host> hosts(TestDefinition test) {
    RunSpec.Own own = test.spec().own();
    int count = test.topology().size();
    UsageException.refuse(
        own.hosts().size() < count,
        "%d nodes need one host each, but --hosts names %d".formatted(count, own.hosts().size()));
    return UserSystem.hosts(own.hosts().subList(0, count));
  }

  @Override
  boolean outlivesRuns() {
    return false;
  }

  /** Connects to the hosts, unless this process has done so. */
  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    try {
      return Hosts.capabilities(UserSystem.hosts(own.hosts()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedRunException();
    }
  }

  @Override
  public boolean controlsLinks(SystemDefinition tested) {
    return true;
  }

  @Override
  public String missing(SystemDefinition system, Map<String, String> settings) {
    return system.topology(1, settings).missing();
  }

  @Override
  boolean hasDisks(RunSpec spec) {
    return capabilities(spec.own()).actions().contains(ActionKind.DISK_SLOW);
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    List<Host> hosts = hosts(test);
    try {
      return HostCluster.open(
          test.topology(), hosts, files.folder(), planned(test), listener::notice);
    } catch (IllegalArgumentException unfit) {
      throw new UsageException(unfit);
    }
  }

  @Override
  Sequel recordHistory(Recording recording) throws IOException, InterruptedException {
    Sequel sequel = super.recordHistory(recording);
    Hosts.requireWritable(hosts(recording.test()));
    return sequel;
  }

  @Override
  void collect(TestDefinition test, boolean data, RunListener listener)
      throws IOException, InterruptedException {
    Hosts.collect(hosts(test), data).forEach(listener::notice);
  }
}
