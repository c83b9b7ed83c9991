import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.app.Cache;
import dev.assay.plugin.app.Discovery;
import dev.assay.plugin.app.Elections;
import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Leadership;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.ReadWriteLocks;
import dev.assay.plugin.app.Semaphores;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import dev.assay.plugin.app.Supports.Habit;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Curator's recipes, used as its manual advises. */
@Supports({Habit.CANCELLATION, Habit.REENTRANCY, Habit.SHARING})
public final class CuratorRecipes
    implements Locks, ReadWriteLocks, Semaphores, Elections, Discovery, Cache {
  private final CuratorFramework zk;
  private final boolean latch;
  private final AtomicInteger disconnections = new AtomicInteger();
  private final Map<String, InterProcessMutex> mutexes = new ConcurrentHashMap<>();
  private final Map<String, InterProcessReadWriteLock> readWrite = new ConcurrentHashMap<>();
  private final Map<String, Watched> caches = new ConcurrentHashMap<>();

  private record Watched(CuratorCache cache, CountDownLatch loaded) {}

  public CuratorRecipes(Servers servers) {
    latch = servers.setting("elector").equals("latch");
    zk =
        CuratorFrameworkFactory.builder()
            .connectString(servers.connectString())
            .sessionTimeoutMs((int) servers.lease().toMillis())
            .connectionTimeoutMs(1_000)
            .retryPolicy(new ExponentialBackoffRetry(100, 3))
            .build();
    zk.getConnectionStateListenable()
        .addListener((_, state) -> disconnections.addAndGet(state.isConnected() ? 0 : 1));
    zk.start();
  }

  @Override
  public Optional<Hold> acquire(String name, Duration wait) throws Exception {
    return lock(mutexes.computeIfAbsent("/" + name, path -> new InterProcessMutex(zk, path)), wait);
  }

  @Override
  public Optional<Hold> acquireRead(String name, Duration wait) throws Exception {
    return lock(readWrite(name).readLock(), wait);
  }

  @Override
  public Optional<Hold> acquireWrite(String name, Duration wait) throws Exception {
    return lock(readWrite(name).writeLock(), wait);
  }

  private InterProcessReadWriteLock readWrite(String name) {
    return readWrite.computeIfAbsent("/" + name, path -> new InterProcessReadWriteLock(zk, path));
  }

  private Optional<Hold> lock(InterProcessLock lock, Duration wait) throws Exception {
    int before = disconnections.get();
    return lock.acquire(wait.toMillis(), MILLISECONDS)
        ? holding(lock::release, before)
        : Optional.empty();
  }

  @Override
  public Optional<Hold> acquirePermit(String name, int permits, Duration wait) throws Exception {
    int before = disconnections.get();
    Lease lease =
        new InterProcessSemaphoreV2(zk, "/" + name, permits).acquire(wait.toMillis(), MILLISECONDS);
    return lease == null ? Optional.empty() : holding(lease, before);
  }

  /** These recipes leave it to the application to watch the connection. */
  private Optional<Hold> holding(AutoCloseable release, int disconnectionsBefore) {
    return Optional.of(Hold.of(() -> disconnections.get() == disconnectionsBefore, release));
  }

  @Override
  public AutoCloseable campaign(String name, Leadership leadership) throws Exception {
    return latch ? latch("/" + name, leadership) : selector("/" + name, leadership);
  }

  private LeaderLatch latch(String path, Leadership leadership) throws Exception {
    var candidate = new LeaderLatch(zk, path);
    candidate.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            leadership.gained();
          }

          @Override
          public void notLeader() {
            leadership.lost();
          }
        });
    candidate.start();
    return candidate;
  }

  private LeaderSelector selector(String path, Leadership leadership) {
    var listener =
        new LeaderSelectorListenerAdapter() {
          @Override
          public void takeLeadership(CuratorFramework client) throws InterruptedException {
            try {
              leadership.gained();
              new CountDownLatch(1).await();
            } finally {
              leadership.lost();
            }
          }
        };
    var selector = new LeaderSelector(zk, path, listener);
    selector.autoRequeue();
    selector.start();
    return selector;
  }

  /** A PersistentNode creates its znode again after an expiry, so the member stays alive. */
  @Override
  public Hold announce(String group, String member) throws Exception {
    var node =
        new PersistentNode(
            zk, CreateMode.EPHEMERAL, false, "/" + group + "/" + member, new byte[0]);
    node.start();
    if (!node.waitForInitialCreate(3_000, MILLISECONDS)) {
      node.close();
      throw new IOException("the znode was not created in time");
    }
    return Hold.of(() -> true, node);
  }

  @Override
  public Collection<String> discover(String group) throws Exception {
    return loaded("/" + group).stream()
        .filter(it -> !it.getPath().equals("/" + group))
        .map(it -> ZKPaths.getNodeFromPath(it.getPath()))
        .toList();
  }

  @Override
  public String view(String key) throws Exception {
    return loaded("/" + key).get("/" + key).map(it -> new String(it.getData(), UTF_8)).orElse(null);
  }

  private CuratorCache loaded(String path) throws InterruptedException, NotDoneException {
    Watched watched = caches.computeIfAbsent(path, this::watch);
    if (!watched.loaded.await(500, MILLISECONDS)) {
      throw new NotDoneException("the cache is not loaded");
    }
    return watched.cache;
  }

  private Watched watch(String path) {
    var watched = new Watched(CuratorCache.build(zk, path), new CountDownLatch(1));
    watched
        .cache
        .listenable()
        .addListener(
            CuratorCacheListener.builder().forInitialized(watched.loaded::countDown).build());
    watched.cache.start();
    return watched;
  }

  /** Bypasses Curator, whose retry could write a value again after a later one. */
  @Override
  public void configure(String key, String value) throws Exception {
    if (!zk.blockUntilConnected(1_000, MILLISECONDS)) {
      throw new NotDoneException("no connection");
    }
    ZooKeeper plain = zk.getZookeeperClient().getZooKeeper();
    try {
      if (value == null) {
        plain.delete("/" + key, -1);
      } else {
        plain.setData("/" + key, value.getBytes(UTF_8), -1);
      }
    } catch (KeeperException.NoNodeException absent) {
      if (value != null) {
        plain.create(
            "/" + key, value.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
    }
  }
}
