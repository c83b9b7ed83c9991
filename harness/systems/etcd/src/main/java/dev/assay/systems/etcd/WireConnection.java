package dev.assay.systems.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Txn;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import io.etcd.jetcd.common.exception.EtcdExceptionFactory;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.TxnImpl;
import io.etcd.jetcd.options.OptionsUtil;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/** A connection for virtual time, where the library's threads and sockets cannot be used. */
final class WireConnection
    implements MemberConnection, MemberConnection.Keys, MemberConnection.Watches {
  private static final ByteSequence NO_PREFIX = ByteSequence.EMPTY;

  private final GrpcChannel channel;

  WireConnection(GrpcChannel channel) {
    this.channel = channel;
  }

  private <T> CompletableFuture<T> call(String method, MessageLite request, Parser<T> parser) {
    return new RawConnection.OnWire(channel).call(method, request, parser);
  }

  private static <T> T parse(Parser<T> parser, byte[] bytes) throws InvalidProtocolBufferException {
    return parser.parseFrom(bytes);
  }

  @Override
  public CompletableFuture<Lease> grant(long seconds, long millis) {
    var request = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
    return call("Lease/LeaseGrant", request, LeaseGrantResponse.parser())
        .thenApply(granted -> new Lease(granted.getID(), granted.getTTL()));
  }

  @Override
  public CompletableFuture<Lease> keepAlive(long lease) {
    var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    return call("Lease/LeaseKeepAlive", request, LeaseKeepAliveResponse.parser())
        .thenApply(kept -> {
          if (kept.getTTL() <= 0) {
            throw Status.NOT_FOUND
                .withDescription("etcdserver: requested lease not found")
                .asRuntimeException();
          }
          return new Lease(lease, kept.getTTL());
        });
  }

  @Override
  public CompletableFuture<?> revoke(long lease) {
    var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
    return call("Lease/LeaseRevoke", request, LeaseRevokeResponse.parser());
  }

  @Override
  public CompletableFuture<Locked> lock(ByteSequence name, long lease) {
    var request = LockRequest.newBuilder().setName(bytes(name)).setLease(lease).build();
    return call("/v3lockpb.Lock/Lock", request, LockResponse.parser())
        .thenApply(it -> new Locked(ByteSequence.from(it.getKey()), it.getHeader().getRevision()));
  }

  @Override
  public CompletableFuture<?> unlock(ByteSequence key) {
    var request = UnlockRequest.newBuilder().setKey(bytes(key)).build();
    return call("/v3lockpb.Lock/Unlock", request, UnlockResponse.parser());
  }

  @Override
  public Keys keys() {
    return this;
  }

  @Override
  public Txn txn() {
    return TxnImpl.newTxn(
        request ->
            call("KV/Txn", KeptLease.sent(request), io.etcd.jetcd.api.TxnResponse.parser())
                .thenApply(answer -> new TxnResponse(answer, NO_PREFIX)),
        NO_PREFIX);
  }

  @Override
  public CompletableFuture<GetResponse> get(ByteSequence key) {
    var request = RangeRequest.newBuilder().setKey(bytes(key)).build();
    return call("KV/Range", request, RangeResponse.parser())
        .thenApply(answer -> new GetResponse(answer, NO_PREFIX));
  }

  private static ByteString bytes(ByteSequence key) {
    return ByteString.copyFrom(key.getBytes());
  }

  @Override
  public Watches watches() {
    return this;
  }

  @Override
  public Runnable watch(ByteSequence prefix, long revision, Watch.Listener listener) {
    var create =
        WatchCreateRequest.newBuilder()
            .setKey(bytes(prefix))
            .setRangeEnd(bytes(OptionsUtil.prefixEndOf(prefix)))
            .setStartRevision(revision);
    return channel.call(
        "Watch/Watch",
        WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray(),
        bytes -> {
          var answer = parse(io.etcd.jetcd.api.WatchResponse.parser(), bytes);
          if (answer.getCompactRevision() != 0) {
            listener.onError(
                EtcdExceptionFactory.newCompactedException(answer.getCompactRevision()));
          } else if (answer.getCanceled()) {
            listener.onCompleted();
          } else {
            listener.onNext(new WatchResponse(answer));
          }
        },
        _ -> listener.onCompleted());
  }

  @Override
  public void close() {
    channel.close();
  }
}
