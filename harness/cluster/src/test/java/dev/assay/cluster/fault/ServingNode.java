package dev.assay.cluster.fault;

import dev.assay.cluster.disk.UnmountedDisk;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A node whose server is a thread here: it appends to its {@link RecordLog} all the time. */
public final class ServingNode implements FaultyNode {
  /** What a server does whose data are damaged. */
  enum Manner {
    REFUSES,
    REPLACES_FILES,
    WRITES_OVER_FILES
  }

  private static final int REFUSED_STATUS = 70;
  private static final int FAILED_STATUS = 1;

  /** No process has such a number. */
  private static final AtomicLong NUMBERS = new AtomicLong(1L << 40);

  private final ServerDefinition server;
  private final String name;
  private final Path folder;
  private final UnmountedDisk disk;
  private final Manner manner;
  private final SplittableRandom dice;
  private final Excuses excuses = new Excuses();
  private final AtomicLong acknowledged = new AtomicLong();
  private final Queue<String> unprovoked = new ConcurrentLinkedQueue<>();
  private @Nullable Lived life;

  ServingNode(
      ServerDefinition server,
      String name,
      Path folder,
      UnmountedDisk disk,
      Manner manner,
      SplittableRandom dice) {
    this.server = server;
    this.name = name;
    this.folder = folder;
    this.disk = disk;
    this.manner = manner;
    this.dice = dice;
  }

  @Override
  public ServerDefinition server() {
    return server.with(Abilities.ClockDrift.class, new Abilities.ClockDrift(100_000));
  }

  /** Gives it data before it is started for the first time. */
  void fill(long records) throws IOException {
    new RecordLog(disk).fill(records);
    acknowledged.set(records);
  }

  /** Each end of a server that no fault is to blame for, with its reason. */
  Queue<String> unprovoked() {
    return unprovoked;
  }

  long acknowledged() {
    return acknowledged.get();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public NodePlan statusPlan() {
    return new NodePlan(name, 1, folder, 1, Map.of(), Map.of(), Map.of(), Map.of(), 0, Map.of());
  }

  @Override
  public Path log() {
    return folder.resolve("none");
  }

  @Override
  public synchronized Optional<Lived> latest() {
    return Optional.ofNullable(life);
  }

  @Override
  public synchronized Optional<Lived> running() {
    return latest().filter(Lived::running);
  }

  @Override
  public Excuses excuses() {
    return excuses;
  }

  @Override
  public synchronized Lived start() {
    if (running().isPresent()) {
      throw new IllegalStateException(name + " runs already");
    }
    Lived started = new Lived(dice.split());
    life = started;
    Thread.startVirtualThread(started::serve);
    return started;
  }

  @Override
  public String program() {
    return "a thread";
  }

  @Override
  public void useVersion(boolean older) {}

  @Override
  public void renew() {}

  /** A server from its start to its end. */
  final class Lived implements Life {
    private final long pid = NUMBERS.incrementAndGet();
    private final SplittableRandom own;
    private final AtomicBoolean provoked = new AtomicBoolean();
    private boolean answers;
    private boolean held;
    private int signal;
    private OptionalInt exit = OptionalInt.empty();

    private Lived(SplittableRandom own) {
      this.own = own;
    }

    private void serve() {
      int status;
      String why;
      try {
        RecordLog log = opened();
        synchronized (this) {
          answers = true;
        }
        while (goesOn()) {
          boolean sync = own.nextBoolean();
          long number = log.append(sync);
          acknowledged.accumulateAndGet(sync ? number : 0, Math::max);
          if (own.nextInt(8) == 0) {
            log.rewriteOldest();
          }
        }
        status = 128 + signalled();
        why = "signal " + signalled();
      } catch (RecordLog.DamagedException e) {
        status = REFUSED_STATUS;
        why = String.valueOf(e.getMessage());
      } catch (IOException e) {
        status = signalled() > 0 ? 128 + signalled() : FAILED_STATUS;
        why = String.valueOf(e.getMessage());
      }
      end(status);
      // Who is told of it is told a little later.
      Pause.millis(own.nextInt(20));
      if (!ServingNode.this.provoked(this)) {
        unprovoked.add("%s ended with status %d: %s".formatted(name, status, why));
      }
    }

    private RecordLog opened() throws IOException, RecordLog.DamagedException {
      RecordLog log = new RecordLog(disk);
      try {
        log.open(acknowledged.get());
      } catch (RecordLog.DamagedException e) {
        if (manner == Manner.REFUSES) {
          throw e;
        }
        log.repair(acknowledged.get(), manner == Manner.WRITES_OVER_FILES);
        log.open(acknowledged.get());
      }
      return log;
    }

    /** Waits while it is held; a SIGTERM waits as well. */
    private synchronized boolean goesOn() {
      try {
        TimeUnit.MILLISECONDS.timedWait(this, 2 + own.nextInt(15));
        while (held && signal != ThreadGrip.KILL) {
          wait();
        }
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      return signal == 0;
    }

    private synchronized int signalled() {
      return signal;
    }

    synchronized void signal(int number) {
      signal = signal == ThreadGrip.KILL ? signal : number;
      notifyAll();
    }

    synchronized void hold(boolean on) {
      held = on;
      notifyAll();
    }

    synchronized boolean held() {
      return held && running();
    }

    synchronized boolean answers() {
      return answers && !held && signal == 0 && running();
    }

    private synchronized void end(int status) {
      exit = OptionalInt.of(status);
    }

    @Override
    public long pid() {
      return pid;
    }

    @Override
    public synchronized boolean running() {
      return exit.isEmpty();
    }

    @Override
    public synchronized OptionalInt exit() {
      return exit;
    }

    @Override
    public List<ProcessState> processes() {
      return List.of();
    }

    @Override
    public AtomicBoolean provoked() {
      return provoked;
    }
  }
}
