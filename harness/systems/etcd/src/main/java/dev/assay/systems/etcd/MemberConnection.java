package dev.assay.systems.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Txn;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.CompletableFuture;

/** The calls of etcd's API that a session makes on one member. None is ever resent. */
interface MemberConnection {
  record Lease(long id, long seconds) {}

  /** The answer to Lock: the key that stands for the lock, and the store's revision. */
  record Locked(ByteSequence key, long revision) {}

  /** Whether a first call that has timed out may only have been waiting for the TLS handshake. */
  default boolean mayBeShakingHands() {
    return false;
  }

  interface Keys {
    Txn txn();

    CompletableFuture<GetResponse> get(ByteSequence key);

    static Keys of(KV client) {
      return new Keys() {
        @Override
        public Txn txn() {
          return client.txn();
        }

        @Override
        public CompletableFuture<GetResponse> get(ByteSequence key) {
          return client.get(key);
        }
      };
    }
  }

  interface Watches {
    /** Watches all keys with a prefix. Returns what ends the watch. */
    Runnable watch(ByteSequence prefix, long revision, Watch.Listener listener);

    static Watches of(Watch client) {
      return (prefix, revision, listener) -> {
        WatchOption option = WatchOption.builder().isPrefix(true).withRevision(revision).build();
        return client.watch(prefix, option, listener)::close;
      };
    }
  }

  CompletableFuture<Lease> grant(long seconds, long millis);

  CompletableFuture<Lease> keepAlive(long lease);

  CompletableFuture<?> revoke(long lease);

  /** Completes when the lock service grants the lock. */
  CompletableFuture<Locked> lock(ByteSequence name, long lease);

  CompletableFuture<?> unlock(ByteSequence key);

  Keys keys();

  Watches watches();

  /** May block. */
  void close();
}
