package dev.assay.systems.zookeeper.client;

import dev.assay.core.spi.ClientSecurity;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.EnumSet;
import java.util.Set;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * What a server understands.
 *
 * @param sasl whether a password goes through SASL, and not through the scheme {@code digest}
 */
record Dialect(Set<OptionalRequest> lacks, boolean sasl) {
  private static final int MILLIS = 4_000;

  /** A closed connection may have another cause, so a request counts as unknown after two. */
  private static final int ATTEMPTS = 2;

  /** Tries each request on a server that serves. Throws if it serves no client. */
  static Dialect of(String address, String host, ClientSecurity security) throws IOException {
    var server = new Asked(address, host, security);
    boolean sasl = !security.user().isEmpty() && server.offersSasl();
    Set<OptionalRequest> lacks = EnumSet.noneOf(OptionalRequest.class);
    for (OptionalRequest request : OptionalRequest.values()) {
      boolean answers = false;
      for (int attempt = 0; attempt < ATTEMPTS && !answers; attempt++) {
        answers = server.answers(request, sasl);
      }
      if (!answers) {
        lacks.add(request);
      }
    }
    return new Dialect(lacks, sasl);
  }

  static void logIn(WireSocket socket, ClientSecurity security, boolean sasl) throws IOException {
    if (security.user().isEmpty()) {
      return;
    }
    if (sasl) {
      SaslLogin.logIn(socket, security);
    } else {
      socket.prove(security.user(), security.password());
    }
  }

  boolean plainCreate() {
    return lacks.contains(OptionalRequest.CREATE2);
  }

  private record Asked(String address, String host, ClientSecurity security) {
    private void greet(WireSocket socket) throws IOException {
      var request = new ConnectRequest(0, 0, MILLIS, 0, new byte[16], false);
      var _ = socket.connect(address, host, security, request);
    }

    boolean offersSasl() throws IOException {
      try (WireSocket socket = new WireSocket()) {
        greet(socket);
        try {
          return SaslLogin.begin(socket).isPresent();
        } catch (EOFException | SocketException _) {
          return false;
        }
      }
    }

    boolean answers(OptionalRequest request, boolean sasl) throws IOException {
      try (WireSocket socket = new WireSocket()) {
        greet(socket);
        logIn(socket, security, sasl);
        Code usual = Code.get(socket.call(OpCode.sync, new SyncRequest("/"), null));
        if (usual == Code.SESSIONCLOSEDREQUIRESASLAUTH) {
          throw new IOException(
              security.user().isEmpty()
                  ? "the server demands a login: give user and password-file"
                  : "the server demands SASL, but does not offer DIGEST-MD5: start ZooKeeper with"
                      + " -Dzookeeper.fips-mode=false");
        }
        if (usual != Code.OK) {
          throw new IOException("the server answers sync with " + usual);
        }
        try {
          if (socket.call(request.type, request.harmless(), null)
              == Code.UNIMPLEMENTED.intValue()) {
            return false;
          }
        } catch (EOFException | SocketException _) {
          return false;
        }
        try {
          var _ = socket.call(OpCode.closeSession, null, null);
        } catch (EOFException | SocketException _) {
          // Some servers close the connection instead of answering.
        }
        return true;
      }
    }
  }
}
