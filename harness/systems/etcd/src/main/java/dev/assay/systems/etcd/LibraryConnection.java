package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A connection of etcd's own Java client. A TLS handshake gets until {@code readyNanos}. */
record LibraryConnection(Client client, long readyNanos) implements MemberConnection {
  /**
   * Many handshakes at once take a busy machine seconds. If each were begun anew after a request's
   * timeout, none would end.
   */
  private static final Duration HANDSHAKE = Duration.ofSeconds(8);

  LibraryConnection(ClientBuilder builder, boolean tls) {
    this(
        builder.retryMaxAttempts(0).waitForReady(true).interceptor(new KeptLease()).build(),
        Machine.current().nanos() + (tls ? HANDSHAKE.toNanos() : 0));
  }

  @Override
  public boolean mayBeShakingHands() {
    return Machine.current().nanos() < readyNanos;
  }

  @Override
  public CompletableFuture<Lease> grant(long seconds, long millis) {
    return client
        .getLeaseClient()
        .grant(seconds, millis, TimeUnit.MILLISECONDS)
        .thenApply(granted -> new Lease(granted.getID(), granted.getTTL()));
  }

  @Override
  public CompletableFuture<Lease> keepAlive(long lease) {
    return client
        .getLeaseClient()
        .keepAliveOnce(lease)
        .thenApply(it -> new Lease(lease, it.getTTL()));
  }

  @Override
  public CompletableFuture<?> revoke(long lease) {
    return client.getLeaseClient().revoke(lease);
  }

  @Override
  public CompletableFuture<Locked> lock(ByteSequence name, long lease) {
    return client
        .getLockClient()
        .lock(name, lease)
        .thenApply(it -> new Locked(it.getKey(), it.getHeader().getRevision()));
  }

  @Override
  public CompletableFuture<?> unlock(ByteSequence key) {
    return client.getLockClient().unlock(key);
  }

  @Override
  public Keys keys() {
    return Keys.of(client.getKVClient());
  }

  @Override
  public Watches watches() {
    return Watches.of(client.getWatchClient());
  }

  @Override
  public void close() {
    client.close();
  }
}
