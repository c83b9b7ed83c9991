package dev.assay.core.system;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The optional parts of a {@link ServerDefinition}. */
public final class Abilities {
  private Abilities() {}

  /** Runs in containers. */
  public interface Containers {
    /** Empty if these settings have no image. */
    Optional<Image> image(Map<String, String> settings);

    /** Like {@link Launcher#command}, in a container that mounts the node's folder. */
    Command commandInImage(NodePlan plan);

    /** Whether nodes with these settings have no program outside the image. */
    default boolean needsImage(Map<String, String> settings) {
      return settings.containsKey(InstalledServer.IMAGE);
    }

    /** The user's scripts, mounted read-only; the command then replaces the entry point. */
    default Optional<Path> scriptFolder() {
      return Optional.empty();
    }
  }

  /** Runs as the services of a Compose file: the nodes in their order, and all others. */
  public record Deployment(List<Container> nodes, List<Container> others) {
    /** Whether the start has steps that a fault would spoil, such as a one-shot set-up. */
    public boolean hasSetUp() {
      return !others.isEmpty()
          || nodes.stream().anyMatch(it -> it.needs().containsValue(Container.Stage.HEALTHY));
    }
  }

  /** Needs a step that makes a cluster of new nodes. */
  public interface Bootstrap {
    /** Called once, before any status query. Should give up once {@code allRun} is false. */
    void initialize(List<NodePlan> nodes, BooleanSupplier allRun)
        throws IOException, InterruptedException;

    /** Replaces {@link #initialize} for nodes that were initialised earlier. Some may be down. */
    default void reconnect(List<NodePlan> nodes, BooleanSupplier allRun)
        throws IOException, InterruptedException {
      initialize(nodes, allRun);
    }

    /** How long {@link #initialize} may block. */
    long initMillis();
  }

  /**
   * Needs a step after each start of a node, such as unlocking its storage. Status queries set the
   * step off. Any thread may call the methods, which must not block.
   */
  public interface AfterStart {
    /**
     * Called before a run's first start. The listener gets the history's events {@code preparing}
     * and {@code prepared}.
     */
    void listen(Consumer<Cluster.NodeEvent> listener);

    /** A node's process has begun or ended, which undoes the step. */
    void processChanged(String node, boolean runs);
  }

  /** Needs a step before it can start again after all its nodes were down. */
  public interface Outage {
    /** Called while all nodes of the group are down, with the first one. */
    void prepareRestart(NodePlan first) throws IOException, InterruptedException;
  }

  /**
   * Its nodes and clients notice a cut by heartbeats of their own, and do not rely on TCP's
   * timeouts. A proxy may then hold their bytes instead of dropping packets, so that a heal takes
   * effect at once, without waiting for a retransmission.
   */
  public record Heartbeats() {}

  /** Claims that the transactions of its logs have no write cycles (G0). */
  public record IsolatedLogWrites() {}

  /** Claims to stay correct while each monotonic clock is off by up to this rate. */
  public record ClockDrift(long ppm) {}

  /** Claims to survive a power loss in which only a sync of its folder makes a name durable. */
  public record SyncsFolders() {}

  /** Claims to survive these faults, which take synced data from a minority of the voters. */
  public record LostDisks(Set<ActionKind> faults) {}

  /** Claims its failover time whenever a majority is fully connected, whatever else is cut. */
  public record PartialPartitions() {}

  /**
   * Its clients, hooks and status probe get all their threads, time and sockets from {@link
   * dev.assay.core.machine.Machine}, and so can run on virtual time.
   *
   * @param membership whether its changes of members do so too
   */
  public record VirtualTime(boolean membership) {}

  /** Has settings that a search varies by trial, chiefly to make snapshots frequent. */
  public interface Tunable {
    /** The values of each setting. A value that is listed twice is drawn twice as often. */
    Map<String, List<String>> choices();

    /** How many writes a node must miss to need a snapshot; 0 if that is not known. */
    default int writesToOutrun(Map<String, String> settings) {
      return 0;
    }
  }

  /**
   * Has settings for TLS or logins that a run cannot test, because Assay gives its clients and
   * nodes plain addresses and no credentials. The server would ignore them, or refuse everyone.
   */
  public interface UntestedSecurity {
    /** Whether this is such a key, in a run with these settings. */
    boolean includes(String key, Map<String, String> settings);

    static UntestedSecurity matching(String keys) {
      return (key, _) -> key.matches(keys);
    }
  }

  /** Was seen to lack what these workloads need, each with the reason. */
  public record Lacks(Map<String, String> workloads) {}

  /** All its clients log in as one user, whom every access list then includes. */
  public record SharedLogin() {
    public static @Nullable SharedLogin when(boolean secured) {
      return secured ? new SharedLogin() : null;
    }
  }

  /** Logs one line with this regular expression for each snapshot from another node. */
  public record SnapshotLog(String pattern) {}

  /** Has learners or observers: these nodes do not vote, unless they report that they do. */
  public record NonVoters(List<String> nodes) {}

  /** Keeps running on damaged files, so that healing cannot undo the damage. */
  public record LastingDamage() {}

  /** Runs as this user, a name or a number, when the harness is root. */
  public record User(String name) {}

  /** Has maintenance actions. Throws {@link IllegalArgumentException} if two share a name. */
  public record Actions(List<MaintenanceAction> all) {
    public Actions {
      all = List.copyOf(all);
      List<String> names = all.stream().map(MaintenanceAction::name).toList();
      if (names.stream().distinct().count() < names.size()) {
        throw new IllegalArgumentException("each action needs a name of its own: " + names);
      }
    }
  }

  /** Has known bugs. */
  public interface KnownIssues {
    /** The bug that can explain a violation, or empty. It does not change the verdict. */
    String knownCause(Violation violation);
  }

  /** Has assertions that fail whenever it meets certain faults, as one on I/O errors does. */
  public interface FaultReports {
    /** The kinds of fault after which this assertion's failure on that node is no violation. */
    List<String> kindsReportedBy(String message);
  }

  /** Detects damage to some of its files when it starts. */
  public interface CheckedFiles {
    /** Selects them from all files in a stopped node's {@code data} folder. */
    DurableFiles durableFiles(List<String> names);

    /** The files that match a glob, as logs; null if the glob is empty. */
    static @Nullable CheckedFiles matching(String glob) {
      if (glob.isEmpty()) {
        return null;
      }
      PathMatcher log = FileSystems.getDefault().getPathMatcher("glob:" + glob);
      return names ->
          new DurableFiles(
              names.stream().filter(file -> log.matches(Path.of(file))).toList(), List.of());
    }
  }

  /**
   * Supports rolling upgrades.
   *
   * @param olderVersion the settings of the version to start from; empty if the user must name one
   * @param versionLine the prefix of the status line with the version; if empty, the running
   *     program proves an upgrade
   */
  public record Upgrade(Map<String, String> olderVersion, String versionLine) {}

  /** Needs steps around each node's change of version. */
  public interface UpgradeSteps {
    /**
     * Takes one step, while the node runs.
     *
     * @param step {@code before-upgrade}, {@code after-upgrade}, or the same with {@code rollback}
     * @param remaining how many nodes have not been changed yet
     */
    void take(String step, NodePlan node, int remaining) throws IOException, InterruptedException;
  }
}
