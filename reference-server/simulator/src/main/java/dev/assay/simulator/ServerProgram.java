package dev.assay.simulator;

import dev.assay.ring.admin.TestedRing;
import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.broadcast.AtomicBroadcast.Application;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.broadcast.Lineage;
import dev.assay.server.broadcast.Members;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.node.ClientLimits;
import dev.assay.server.node.Flags;
import dev.assay.server.node.ServerNode;
import dev.assay.server.node.ServerSettings;
import dev.assay.server.paxos.Paxos;
import dev.assay.server.replication.ReplicationSettings;
import dev.assay.server.zab.Zab;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The reference server on a simulated node. */
final class ServerProgram implements Program {
  private static final int TICK_MILLIS = 200;

  /** Enables TTL nodes, and deletes expired nodes quickly. */
  private static Flags flags(boolean reconfigures) {
    return Flags.of(name ->
        switch (name) {
          case "extendedTypesEnabled" -> "true";
          case "znode.container.checkIntervalMs" -> "200";
          case "DigestAuthenticationProvider.superDigest" -> TestedRing.SUPER_DIGEST;
          case "reconfigEnabled" -> Boolean.toString(reconfigures);
          case "standaloneEnabled" -> "false";
          default -> "";
        });
  }

  private final Env env;
  private final ServerNode server;
  private LongSupplier held = () -> 0;

  private ServerProgram(
      Env env,
      ReplicationSettings zab,
      int level,
      WorldSettings world,
      Function<Application, Application> observed) {
    this.env = env;
    ClientLimits usual = ClientLimits.DEFAULT;
    ClientLimits limits =
        new ClientLimits(
            usual.connections(),
            usual.pendingPerConnection(),
            usual.watchBytes(),
            world.replyBytes(),
            world.treeBytes());
    this.server =
        new ServerNode(
            env,
            ServerSettings.of(TICK_MILLIS)
                .withBugs(zab.bugs())
                .withFeatureLevel(level)
                .withLimits(limits)
                .withFlags(flags(world.reconfigures()))
                .withMembers(
                    world.reconfigures()
                        ? MemberChanges.configuration(zab.voters(), zab.observers())
                        : Configuration.NONE),
            world.readOnlyMode(),
            application -> {
              if (world.broadcast() == BroadcastKind.PAXOS) {
                Paxos broadcast = Paxos.of(env, zab, observed.apply(application));
                held = broadcast::heldBytes;
                return broadcast;
              }
              Zab broadcast = Zab.of(env, zab, observed.apply(application));
              held = broadcast::heldBytes;
              return broadcast;
            });
  }

  static Program.Factory factory(
      WorldSettings world, int size, Set<SeededBug> bugs, DeliveryListener deliveries) {
    List<Integer> nodes = IntStream.rangeClosed(1, size).boxed().toList();
    int voters = size - world.observers();
    Set<Integer> levels = new TreeSet<>();
    return (node, level, env) -> {
      levels.add(level);
      ReplicationSettings zab =
          new ReplicationSettings(
              node,
              nodes.subList(0, voters),
              nodes.subList(voters, size),
              TICK_MILLIS,
              15,
              5,
              world.snapshotEvery(),
              world.segmentBytes(),
              MemoryBudget.of(world.memoryBytes(), world.snapshotAfterBytes()),
              Collections.unmodifiableSet(new TreeSet<>(bugs)));
      // The voters boot first. Older ones would not admit a server that their files lack.
      if (world.reconfigures() && Collections.min(levels) >= Members.LEVEL) {
        zab = zab.with(MemberChanges.file(zab));
      }
      ServerProgram program =
          new ServerProgram(
              env, zab, level, world, each -> new ObservedApplication(node, each, deliveries));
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

  /** As in a real process, an unexpected exception halts only this node. */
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

  /** Delegates to an application, and reports the changes of its state. */
  static final class ObservedApplication implements Application {
    private final int node;
    private final Application application;
    private final DeliveryListener deliveries;
    private long position;

    ObservedApplication(int node, Application application, DeliveryListener deliveries) {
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
      return new Summed(
          application.snapshot(), new CRC32C(), sum -> deliveries.captured(node, at, sum));
    }

    @Override
    public void restore(long at, Iterator<byte[]> chunks) {
      int[] content = new int[1];
      application.restore(at, new Summed(chunks, new CRC32C(), sum -> content[0] = sum));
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
    public Configuration members() {
      return application.members();
    }

    @Override
    public boolean reconfigures(byte[] request) {
      return application.reconfigures(request);
    }

    @Override
    public Configuration.@Nullable Change change(byte[] entry) {
      return application.change(entry);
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

    /** Iterates over chunks, and reports their checksum after the last one. */
    private record Summed(Iterator<byte[]> chunks, CRC32C sum, IntConsumer done)
        implements Iterator<byte[]> {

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
