package dev.assay.cluster.fault;

import dev.assay.cluster.process.FakeSystem;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node without a process. */
final class PretendedNode implements FaultyNode {
  /** No process has such a number. */
  private static final long NOBODY = 1L << 40;

  private final String name;
  private final Excuses excuses = new Excuses();
  private Lived life = new Lived(NOBODY);
  private int failing;
  private long lives;
  private int erasures;
  private @Nullable Membership membership;

  PretendedNode(String name) {
    this.name = name;
    life.end(0);
  }

  /** So many of the next starts fail. */
  void failStarts(int count) {
    failing = count;
  }

  private final Always system = new Always();

  void end(int status) {
    life.end(status);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public ServerDefinition server() {
    return FakeSystem.server(system).with(Membership.class, membership);
  }

  void changeMembersWith(Membership hooks) {
    membership = hooks;
  }

  @Override
  public void eraseData() {
    erasures++;
  }

  int erasures() {
    return erasures;
  }

  /** From now on, it acts as a server that waits for its quorum before it responds. */
  void awaitQuorum() {
    system.silent = true;
  }

  @Override
  public NodePlan statusPlan() {
    return new NodePlan(
        name, 1, Path.of("."), 1, Map.of(), Map.of(), Map.of(), Map.of(), 0, Map.of());
  }

  @Override
  public Path log() {
    return Path.of("none");
  }

  @Override
  public Optional<Lived> latest() {
    return Optional.of(life);
  }

  @Override
  public Optional<Lived> running() {
    return latest().filter(Lived::running);
  }

  @Override
  public Excuses excuses() {
    return excuses;
  }

  @Override
  public Lived start() throws IOException {
    if (failing > 0) {
      failing--;
      throw new IOException("no room for " + name);
    }
    lives++;
    life = new Lived(NOBODY + lives);
    return life;
  }

  @Override
  public String program() {
    return "pretended";
  }

  @Override
  public void useVersion(boolean older) {}

  @Override
  public void renew() {}

  /** From a start to an end. */
  static final class Lived implements Life {
    private final long pid;
    private final AtomicBoolean provoked = new AtomicBoolean();
    private OptionalInt exit = OptionalInt.empty();

    private Lived(long pid) {
      this.pid = pid;
    }

    void end(int status) {
      exit = OptionalInt.of(status);
    }

    @Override
    public long pid() {
      return pid;
    }

    @Override
    public boolean running() {
      return exit.isEmpty();
    }

    @Override
    public OptionalInt exit() {
      return exit;
    }

    @Override
    public AtomicBoolean provoked() {
      return provoked;
    }
  }

  /** A system whose nodes always answer, unless it is silent. */
  static final class Always implements SystemUnderTest, Abilities.CheckedFiles {
    private boolean silent;

    @Override
    public boolean answersAlone() {
      return !silent;
    }

    @Override
    public String name() {
      return "always";
    }

    @Override
    public DurableFiles durableFiles(List<String> names) {
      return new DurableFiles(names, List.of());
    }

    @Override
    public List<String> peerPorts() {
      return List.of();
    }

    @Override
    public long recoveryMillis() {
      return silent ? 60_000 : 1_000;
    }

    @Override
    public Command command(NodePlan plan) {
      throw new UnsupportedOperationException("nothing is started");
    }

    @Override
    public NodeStatus status(NodePlan plan) {
      return new NodeStatus(!silent, "leader", 1, "");
    }

    @Override
    public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
      throw new UnsupportedOperationException("it keeps nothing");
    }
  }
}
