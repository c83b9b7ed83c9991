package dev.assay.simulator;

import dev.assay.ring.admin.TestedRing;
import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.broadcast.Lineage;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.node.ClientLimits;
import dev.assay.server.node.Flags;
import dev.assay.server.node.ServerNode;
import dev.assay.server.node.ServerSettings;
import dev.assay.server.paxos.Paxos;
import dev.assay.server.zab.Zab;
import dev.assay.server.zab.ZabSettings;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/** The reference server on a simulated node. */
public final class ServerProgram implements Program {
  private static final int TICK_MILLIS = 200;

  /** There are TTL nodes, and what is over goes soon. */
  private static final Flags FLAGS =
      Flags.of(name ->
          switch (name) {
            case "extendedTypesEnabled" -> "true";
            case "znode.container.checkIntervalMs" -> "200";
            case "DigestAuthenticationProvider.superDigest" -> TestedRing.SUPER_DIGEST;
            default -> "";
          });

  private final Env env;
  private final ServerNode server;
  private LongSupplier held = () -> 0;

  /**
   * What differs from world to world.
   *
   * @param broadcast how they agree on one order
   * @param nodes all of them
   * @param observers so many of them, the last ones, have no vote
   * @param readOnlyMode whether they serve reads while there is no quorum
   * @param snapshotEvery entries between two snapshots
   * @param segmentBytes size of a segment of the log
   * @param budget how much memory its log and its followers may take
   * @param limits what clients may ask
   */
  public record Settings(
      BroadcastKind broadcast,
      int nodes,
      int observers,
      boolean readOnlyMode,
      int snapshotEvery,
      long segmentBytes,
      MemoryBudget budget,
      ClientLimits limits,
      Set<SeededBug> bugs) {
    public Settings {
      bugs = Collections.unmodifiableSet(new TreeSet<>(bugs));
    }
  }

  private ServerProgram(
      int node, int level, Env env, Settings settings, DeliveryListener deliveries) {
    this.env = env;
    List<Integer> nodes = IntStream.rangeClosed(1, settings.nodes()).boxed().toList();
    int voters = settings.nodes() - settings.observers();
    ZabSettings zab =
        new ZabSettings(
            node,
            nodes.subList(0, voters),
            nodes.subList(voters, nodes.size()),
            TICK_MILLIS,
            15,
            5,
            settings.snapshotEvery(),
            settings.segmentBytes(),
            settings.budget(),
            settings.bugs());
    this.server =
        new ServerNode(
            env,
            ServerSettings.of(TICK_MILLIS)
                .withBugs(settings.bugs())
                .withFeatureLevel(level)
                .withLimits(settings.limits())
                .withFlags(FLAGS),
            settings.readOnlyMode(),
            application -> {
              var observed = new ObservedApplication(node, application, deliveries);
              if (settings.broadcast() == BroadcastKind.PAXOS) {
                Paxos broadcast = Paxos.of(env, zab, observed);
                held = broadcast::heldBytes;
                return broadcast;
              }
              Zab broadcast = Zab.of(env, zab, observed);
              held = broadcast::heldBytes;
              return broadcast;
            });
  }

  /** Makes nodes of one world. */
  public static Program.Factory factory(Settings settings, DeliveryListener deliveries) {
    return (node, level, env) -> {
      ServerProgram program = new ServerProgram(node, level, env, settings, deliveries);
      deliveries.begun(node, program);
      return program;
    };
  }

  @Override
  public void start() {
    orDie(server::start);
  }

  @Override
  public void on(Event event) {
    orDie(() -> server.on(event));
  }

  /** As in a process, an unexpected failure is the end of the node and of no other. */
  private void orDie(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException failure) {
      StackTraceElement[] trace = failure.getStackTrace();
      env.halt(failure + (trace.length == 0 ? "" : " at " + trace[0]));
    }
  }

  @Override
  public AtomicBroadcast.Status status() {
    return server.status();
  }

  @Override
  public long zxidOffset() {
    return server.state().zxidOffset();
  }

  @Override
  public long digest() {
    return server.digest();
  }

  @Override
  public long stateSize() {
    return server.state().nodes();
  }

  @Override
  public List<String> inconsistencies() {
    return server.inconsistencies();
  }

  @Override
  public long heldBytes() {
    return held.getAsLong();
  }

  /** Passes everything on to an application, and reports the changes of its state. */
  static final class ObservedApplication implements AtomicBroadcast.Application {
    private final int node;
    private final AtomicBroadcast.Application application;
    private final DeliveryListener deliveries;
    private long position;

    ObservedApplication(
        int node, AtomicBroadcast.Application application, DeliveryListener deliveries) {
      this.node = node;
      this.application = application;
      this.deliveries = deliveries;
    }

    @Override
    public int level() {
      return application.level();
    }

    @Override
    public byte[] seal(byte[] request, int level) {
      return application.seal(request, level);
    }

    @Override
    public void deliver(long at, byte[] entry) {
      deliveries.delivered(node, at, entry);
      application.deliver(at, entry);
      position = at;
      deliveries.applied(node, at);
    }

    @Override
    public Iterator<byte[]> snapshot() {
      long at = position;
      return new Summed(application.snapshot(), sum -> deliveries.captured(node, at, sum));
    }

    @Override
    public void restore(long at, Iterator<byte[]> chunks) {
      int[] content = new int[1];
      application.restore(at, new Summed(chunks, sum -> content[0] = sum));
      position = at;
      deliveries.restored(node, at, content[0]);
    }

    @Override
    public Lineage lineage() {
      return application.lineage();
    }

    @Override
    public long committed() {
      return application.committed();
    }

    @Override
    public void active(boolean leader, long epoch) {
      application.active(leader, epoch);
    }

    @Override
    public void inactive() {
      application.inactive();
    }

    @Override
    public void barrierReached(long token) {
      application.barrierReached(token);
    }

    @Override
    public void fromNode(int from, byte[] message) {
      application.fromNode(from, message);
    }

    /** Chunks, and the checksum of all of them once the last one was read. */
    private static final class Summed implements Iterator<byte[]> {
      private final Iterator<byte[]> chunks;
      private final IntConsumer done;
      private final CRC32C sum = new CRC32C();

      Summed(Iterator<byte[]> chunks, IntConsumer done) {
        this.chunks = chunks;
        this.done = done;
      }

      @Override
      public boolean hasNext() {
        return chunks.hasNext();
      }

      @Override
      public byte[] next() {
        byte[] chunk = chunks.next();
        sum.update(chunk, 0, chunk.length);
        if (!chunks.hasNext()) {
          done.accept((int) sum.getValue());
        }
        return chunk;
      }
    }
  }
}
