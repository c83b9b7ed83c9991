package dev.assay.engine.backend;

import dev.assay.checker.history.Entry;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.ssh.Host;
import dev.assay.cluster.ssh.HostCluster;
import dev.assay.cluster.ssh.Hosts;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.engine.system.Descriptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node on each of the user's hosts, reached over SSH. */
final class HostsBackend extends RealBackend {
  HostsBackend() {
    super("ssh", "no hosts: give --hosts HOST,...");
  }

  /** One host for each node; throws {@link UsageException} if there are fewer. */
  private static List<Host> hosts(RunSpec spec) {
    RunSpec.Own own = spec.own();
    int count = spec.nodes() + Descriptions.otherNodes(own);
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
  public boolean controlsLinks(@Nullable SystemDefinition tested) {
    return true;
  }

  @Override
  public String missing(SystemDefinition system, Map<String, String> settings) {
    return system.topology(1, settings).missing();
  }

  @Override
  SystemDefinition attach(SystemDefinition system, RunSpec spec) {
    var _ = hosts(spec);
    return system;
  }

  @Override
  boolean hasDisks(RunSpec spec) {
    return capabilities(spec.own()).actions().contains(ActionKind.DISK_SLOW);
  }

  @Override
  RealCluster open(SystemDefinition system, ChosenRun chosen, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    RunSpec spec = chosen.spec();
    List<Host> hosts = hosts(spec);
    try {
      return HostCluster.open(
          topology(system, spec), hosts, files.folder(), planned(chosen), listener::tell);
    } catch (IllegalArgumentException unfit) {
      throw new UsageException(unfit);
    }
  }

  @Override
  public Consumer<List<Entry>> record(Run.Recording recording)
      throws IOException, InterruptedException {
    Consumer<List<Entry>> explain = recording.here();
    RunSpec spec = recording.run().spec();
    Hosts.requireWritable(hosts(spec));
    return explain;
  }

  @Override
  public void collect(RunSpec spec, boolean data, RunListener listener)
      throws IOException, InterruptedException {
    Hosts.collect(hosts(spec), data).forEach(listener::tell);
  }
}
