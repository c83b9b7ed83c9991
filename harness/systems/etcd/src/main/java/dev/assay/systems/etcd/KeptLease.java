package dev.assay.systems.etcd;

import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;

/**
 * Lets a put keep its key's lease. etcd supports this ({@code ignore_lease}) but its client does
 * not, so this interceptor rewrites transactional puts that name the lease {@link #KEPT}.
 */
final class KeptLease implements ClientInterceptor {
  /** A sentinel that is no real lease; the client rejects negative ids. */
  static final long KEPT = Long.MAX_VALUE;

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      @SuppressWarnings("unchecked") // It is what it was.
      public void sendMessage(Q message) {
        super.sendMessage(message instanceof TxnRequest asked ? (Q) sent(asked) : message);
      }
    };
  }

  static TxnRequest sent(TxnRequest asked) {
    TxnRequest.Builder sent = asked.toBuilder();
    for (RequestOp.Builder each : sent.getSuccessBuilderList()) {
      if (each.hasRequestPut() && each.getRequestPut().getLease() == KEPT) {
        PutRequest.Builder put = each.getRequestPutBuilder();
        put.setLease(0).setIgnoreLease(true);
      }
    }
    return sent.build();
  }
}
