import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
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
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Curator's recipes, used as its manual advises. */
public final class CuratorRecipes {
  private final CuratorFramework zk =
      CuratorFrameworkFactory.builder()
          .connectString(System.getenv("ASSAY_ADDRESS"))
          .ensembleTracker(false)
          .sessionTimeoutMs(3_000)
          .connectionTimeoutMs(1_000)
          .retryPolicy(new ExponentialBackoffRetry(100, 3))
          .build();

  private final AtomicInteger lostSessions = new AtomicInteger();
  private final Map<String, Watched> caches = new HashMap<>();
  private volatile boolean connected;

  /** What the client holds or stands for, whether it still does, and the wait for its turn. */
  private AutoCloseable held = () -> {};

  private BooleanSupplier valid = () -> false;
  private Turn turn = millis -> false;

  private interface Turn {
    boolean await(long millis) throws InterruptedException;
  }

  private record Watched(CuratorCache cache, CountDownLatch loaded) {}

  private CuratorRecipes() {
    zk.getConnectionStateListenable()
        .addListener((client, state) -> {
          lostSessions.addAndGet(state == ConnectionState.LOST ? 1 : 0);
          connected = state.isConnected();
        });
    zk.start();
  }

  public static void main(String[] arguments) throws IOException {
    CuratorRecipes[] recipes = {null};
    Protocol.serve(
        "acquire acquire-permit acquire-read acquire-write alive release campaign lead resign"
            + " announce withdraw discover configure view",
        (f, request) -> {
          recipes[0] = recipes[0] == null ? new CuratorRecipes() : recipes[0];
          return recipes[0].perform(f, "/" + request.key(), request);
        });
  }

  private String perform(String f, String path, Protocol.Request request) throws Exception {
    return switch (f) {
      case "acquire" -> lock(new InterProcessMutex(zk, path), request);
      case "acquire-read" -> lock(new InterProcessReadWriteLock(zk, path).readLock(), request);
      case "acquire-write" -> lock(new InterProcessReadWriteLock(zk, path).writeLock(), request);
      case "acquire-permit" -> permit(path, request);
      case "campaign" ->
          System.getenv("ASSAY_SET_ELECTOR").equals("latch") ? latch(path) : selector(path);
      case "lead" -> turn.await(request.waitMillis()) ? Protocol.OK : Protocol.HELD;
      case "announce" -> announce(path + "/" + request.value());
      case "alive" -> valid.getAsBoolean() ? Protocol.OK : Protocol.EXPIRED;
      case "release", "resign", "withdraw" -> release();
      case "discover", "view" -> look(f, path);
      case "configure" -> configure(path, request.value());
      default ->
          Protocol.fail(
              zk.blockUntilConnected(2_000, MILLISECONDS) ? "unsupported" : "no connection");
    };
  }

  private String lock(InterProcessLock lock, Protocol.Request request) throws Exception {
    int lost = lostSessions.get();
    return lock.acquire(request.waitMillis(), MILLISECONDS)
        ? holding(lock::release, lost)
        : Protocol.HELD;
  }

  private String permit(String path, Protocol.Request request) throws Exception {
    int lost = lostSessions.get();
    var semaphore = new InterProcessSemaphoreV2(zk, path, request.permits());
    Lease lease = semaphore.acquire(request.waitMillis(), MILLISECONDS);
    return lease == null ? Protocol.HELD : holding(lease, lost);
  }

  /** These recipes leave it to the application to watch the connection. */
  private String holding(AutoCloseable lock, int lost) {
    held = lock;
    valid = () -> connected && lostSessions.get() == lost;
    return Protocol.OK;
  }

  /** The recipes go on deleting their znodes in the background, so they are closed only once. */
  private String release() throws Exception {
    AutoCloseable closing = held;
    held = () -> {};
    valid = () -> false;
    closing.close();
    return Protocol.OK;
  }

  private String latch(String path) throws Exception {
    var latch = new LeaderLatch(zk, path);
    held = latch;
    // A latch regains the leadership by itself, but that is another term.
    var interrupted = new AtomicBoolean();
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {}

          @Override
          public void notLeader() {
            interrupted.set(true);
          }
        });
    valid = () -> latch.hasLeadership() && !interrupted.get();
    turn =
        millis -> {
          interrupted.set(false);
          return latch.await(millis, MILLISECONDS);
        };
    latch.start();
    return Protocol.OK;
  }

  private String selector(String path) {
    var elected = new CountDownLatch(1);
    var deposed = new AtomicBoolean();
    var listener =
        new LeaderSelectorListenerAdapter() {
          @Override
          public void takeLeadership(CuratorFramework client) throws InterruptedException {
            try {
              elected.countDown();
              new CountDownLatch(1).await();
            } finally {
              deposed.set(true);
            }
          }
        };
    var selector = new LeaderSelector(zk, path, listener);
    held = selector;
    valid = () -> !deposed.get();
    turn = millis -> elected.await(millis, MILLISECONDS);
    selector.autoRequeue();
    selector.start();
    return Protocol.OK;
  }

  /** A PersistentNode creates its znode again after an expiry, so the member stays alive. */
  private String announce(String path) throws Exception {
    var node = new PersistentNode(zk, CreateMode.EPHEMERAL, false, path, new byte[0]);
    held = node;
    valid = () -> true;
    node.start();
    if (!node.waitForInitialCreate(3_000, MILLISECONDS)) {
      throw new IOException("the znode was not created in time");
    }
    return Protocol.OK;
  }

  private String look(String f, String path) throws InterruptedException {
    Watched watched = caches.computeIfAbsent(path, this::watch);
    if (!watched.loaded.await(500, MILLISECONDS)) {
      return Protocol.fail("the cache is not loaded");
    }
    if (f.equals("view")) {
      return Protocol.ok(
          watched.cache.get(path).map(it -> new String(it.getData(), UTF_8)).orElse("null"));
    }
    return Protocol.ok(
        watched.cache.stream()
            .filter(it -> !it.getPath().equals(path))
            .map(it -> ZKPaths.getNodeFromPath(it.getPath()))
            .toList());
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
  private String configure(String path, String value) throws Exception {
    if (!zk.blockUntilConnected(1_000, MILLISECONDS)) {
      return Protocol.fail("no connection");
    }
    ZooKeeper plain = zk.getZookeeperClient().getZooKeeper();
    try {
      if (value.equals("null")) {
        plain.delete(path, -1);
      } else {
        plain.setData(path, value.getBytes(UTF_8), -1);
      }
    } catch (KeeperException.NoNodeException absent) {
      if (!value.equals("null")) {
        plain.create(
            path, value.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
    }
    return Protocol.OK;
  }
}
