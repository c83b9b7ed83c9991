package dev.assay.systems.etcd;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.ClientSecurity;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/**
 * The token that all clients of a cluster share. A login costs a password hash and needs a quorum,
 * so a client that logged in by itself could never ask an isolated member.
 */
final class Login implements ClientInterceptor {
  static final String HEADER = "token";
  private static final Metadata.Key<String> KEY =
      Metadata.Key.of(HEADER, Metadata.ASCII_STRING_MARSHALLER);

  private final ClientSecurity security;
  private volatile String token = "";
  private volatile boolean due;

  Login(ClientSecurity security) {
    Arguments.refuse(
        security.user().isEmpty() && !security.password().isEmpty(),
        "a password for etcd also needs --connect user=NAME");
    this.security = security;
    this.due = !security.user().isEmpty();
  }

  /** Empty if there is none. */
  String token() {
    return token;
  }

  /** Notes how a call with this token has ended. A restarted member may have forgotten it. */
  void ended(String used, Status status) {
    boolean refused =
        status.getCode() == Status.Code.UNAUTHENTICATED
            || String.valueOf(status.getDescription()).contains("revision of auth store is old");
    if (refused && used.equals(token) && !security.user().isEmpty()) {
      due = true;
    }
  }

  /** Logs in on this connection if the token is missing or was refused. */
  CompletableFuture<?> renew(RawConnection member) {
    if (!due) {
      return CompletableFuture.completedFuture(token);
    }
    var request =
        AuthenticateRequest.newBuilder().setName(security.user()).setPassword(security.password());
    return member
        .call("Auth/Authenticate", request.build(), AuthenticateResponse.parser())
        .thenAccept(answer -> {
          token = answer.getToken();
          due = false;
        });
  }

  /** A member refuses even a login that carries an invalid token. */
  String tokenFor(String method) {
    return method.endsWith("/Authenticate") ? "" : token;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    String used = tokenFor(method.getFullMethodName());
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        if (!used.isEmpty()) {
          headers.put(KEY, used);
        }
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                ended(used, status);
                super.onClose(status, trailers);
              }
            },
            headers);
      }
    };
  }
}
