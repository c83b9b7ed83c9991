package dev.assay.cluster.resource;

import dev.assay.cluster.linux.Cgroup;
import dev.assay.core.fault.ActionKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cgroup for each node of a process cluster; empty unless a resource fault is planned. */
public final class NodeCgroups implements ResourceLimiter, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCgroups.class);

  /** Writes its pid to each file before the empty argument, then execs the rest. */
  private static final String ENTER =
      "while [ -n \"$1\" ]; do echo $$ >\"$1\" || exit; shift; done; shift; exec \"$@\"";

  private final String prefix;
  private final Map<String, Cgroup> groups = new TreeMap<>();

  private NodeCgroups(String prefix) {
    this.prefix = prefix;
  }

  /** Creates a cgroup for each node if a planned action needs one. */
  public static NodeCgroups open(Set<ActionKind> planned, Collection<String> nodes, String mark)
      throws IOException {
    NodeCgroups all = new NodeCgroups(prefix(mark));
    if (planned.stream().anyMatch(ResourceFaults.KINDS::contains)) {
      try {
        for (String node : nodes) {
          all.groups.put(node, Cgroup.create(all.prefix + node));
        }
      } catch (IOException e) {
        all.close();
        throw e;
      }
    }
    return all;
  }

  /** The name prefix of a run's cgroups. */
  public static String prefix(String mark) {
    return "assay-" + mark + "-";
  }

  public boolean used() {
    return !groups.isEmpty();
  }

  /** Wraps a command so that it runs in its node's cgroup. */
  public List<String> inside(String node, List<String> command) {
    Cgroup group = groups.get(node);
    if (group == null) {
      return command;
    }
    List<String> words = new ArrayList<>(List.of("sh", "-c", ENTER, "sh"));
    group.entrances().stream().map(Path::toString).forEach(words::add);
    words.add("");
    words.addAll(command);
    return words;
  }

  /** Whether this is the wrapper command, which has not yet exec'd the server. */
  public static boolean entering(List<String> command) {
    return command.contains(ENTER);
  }

  /** A node's cgroup, if it has one. */
  public Optional<Cgroup> find(String node) {
    return Optional.ofNullable(groups.get(node));
  }

  private Cgroup group(String node) {
    return Objects.requireNonNull(groups.get(node), node);
  }

  @Override
  public void cpu(String node, long percent) throws IOException {
    group(node).limitCpu(percent);
  }

  @Override
  public void memory(String node, long bytes) throws IOException {
    group(node).limitMemory(bytes);
  }

  /** Removes the cgroups. The nodes must have exited. */
  @Override
  public void close() {
    if (!used()) {
      return;
    }
    try {
      Cgroup.removeAll(prefix)
          .forEach((group, gone) -> {
            if (!gone) {
              LOG.warn("cannot remove the cgroup {}", group);
            }
          });
    } catch (IOException e) {
      LOG.warn("cannot remove cgroups: {}", e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
