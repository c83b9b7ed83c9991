package app;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** Stands for your service's code that takes locks and runs for leader. */
public final class Coordinator {
  private final CuratorFramework zooKeeper;

  /** Another client may have got a lock during any of them. */
  private final AtomicInteger disconnections = new AtomicInteger();

  public Coordinator(String connectString, Duration session) {
    zooKeeper =
        CuratorFrameworkFactory.builder()
            .connectString(connectString)
            .sessionTimeoutMs((int) session.toMillis())
            .connectionTimeoutMs((int) session.toMillis() / 2)
            .retryPolicy(new ExponentialBackoffRetry(100, 3))
            .build();
    zooKeeper
        .getConnectionStateListenable()
        .addListener((_, state) -> disconnections.addAndGet(state.isConnected() ? 0 : 1));
    zooKeeper.start();
  }

  /** A lock that this thread has taken. */
  public final class Guard {
    private final InterProcessMutex mutex;
    private final int disconnectionsBefore = disconnections.get();

    private Guard(String name) {
      mutex = new InterProcessMutex(zooKeeper, "/locks/" + name);
    }

    /** The service asks this before each piece of work. */
    public boolean isValid() {
      return disconnections.get() == disconnectionsBefore;
    }

    public void unlock() throws Exception {
      mutex.release();
    }
  }

  public Optional<Guard> lock(String name, Duration wait) throws Exception {
    Guard guard = new Guard(name);
    boolean granted = guard.mutex.acquire(wait.toMillis(), TimeUnit.MILLISECONDS);
    return granted ? Optional.of(guard) : Optional.empty();
  }

  /** Starts the leader's work whenever this process is elected. Closing the result resigns. */
  public AutoCloseable lead(String name, Runnable startWork, Runnable stopWork) throws Exception {
    LeaderLatch latch = new LeaderLatch(zooKeeper, "/elections/" + name);
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            startWork.run();
          }

          @Override
          public void notLeader() {
            stopWork.run();
          }
        });
    latch.start();
    return latch;
  }
}
