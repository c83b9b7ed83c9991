package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients and servers prove who they are, or are turned away. */
@Tag("simulation")
class TlsIT {
  private static final int WHO_AM_I = 107;
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  @TempDir private static Path keys = Path.of("");
  @TempDir private Path folder = Path.of("");
  private static Path server = keys;
  private static Path friend = keys;
  private static Path stranger = keys;
  private static Path trusted = keys;

  @BeforeAll
  static void make() throws Exception {
    Certificates certificates = new Certificates(keys, "server", "friend", "stranger");
    server = certificates.keys("server");
    friend = certificates.keys("friend");
    stranger = certificates.keys("stranger");
    trusted = certificates.trusting("server", "friend");
  }

  @Test
  void takesClientsWhoProveThemselves() throws Exception {
    for (boolean pem : new boolean[] {true, false}) {
      List<String> settings = tls("ssl.", pem ? Certificates.pem(server) : server, pem);
      settings.add("secureClientPort=0");
      try (ServerProcess process = start(1, settings, List.of())) {
        assertThat(process.awaitServing(DEADLINE)).isPresent();
        int port = process.secureClientPort();

        assertThat(ask(connect(friend, port))).startsWith("Zookeeper version");
        assertThat(identities(connect(friend, port))).contains("x509", "CN=friend");
        assertThatThrownBy(() -> ask(connect(stranger, port))).isInstanceOf(IOException.class);
        assertThat(ask(new Socket(InetAddress.getLoopbackAddress(), port), "srvr\n"))
            .doesNotContain("Zookeeper");
        assertThat(process.clientPort()).as("nobody asked for another port").isEqualTo(port);
      }
    }
  }

  @Test
  void onlyServersThatProveThemselvesJoin() throws Exception {
    List<Integer> ports = FreePorts.some(6);
    List<String> members = new ArrayList<>();
    for (int node = 1; node <= 3; node++) {
      members.add(
          "server.%d=127.0.0.1:%d:%d"
              .formatted(node, ports.get(2 * node - 2), ports.get(2 * node - 1)));
    }
    members.add("sslQuorum=true");
    List<String> known = tls("ssl.quorum.", server, false);
    List<String> unknown = tls("ssl.quorum.", stranger, false);
    try (ServerProcess first = start(1, known, members);
        ServerProcess third = start(3, unknown, members)) {
      assertThat(first.await(status -> !status.mode().equals("looking"), Duration.ofSeconds(3)))
          .as("a majority would be there, if the third one could join")
          .isEmpty();
      try (ServerProcess second = start(2, known, members)) {
        assertThat(first.awaitServing(DEADLINE)).isPresent();
        assertThat(second.awaitServing(DEADLINE)).isPresent();
        assertThat(third.status().mode()).isEqualTo("looking");
      }
    }
  }

  @Test
  void saysInOneLineWhichFileIsMissing() throws Exception {
    List<String> none = List.of("secureClientPort=0", "ssl.keyStore.location=/none.jks");
    assertThatThrownBy(() -> start(1, none, List.of()).close())
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("ssl.keyStore.location: '/none.jks'")
        .hasMessageNotContaining("\n");
    List<String> wrong = tls("ssl.", server, false);
    wrong.addAll(List.of("secureClientPort=0", "ssl.keyStore.password=wrong"));
    assertThatThrownBy(() -> start(1, wrong, List.of()).close())
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("password");
  }

  private List<String> tls(String prefix, Path keys, boolean pem) throws Exception {
    Path trust = pem ? Certificates.pem(trusted) : trusted;
    List<String> settings = new ArrayList<>();
    settings.add(prefix + "keyStore.location=" + keys);
    settings.add(prefix + "trustStore.location=" + trust);
    if (!pem) {
      settings.add(prefix + "keyStore.password=" + Certificates.PASSWORD);
      settings.add(prefix + "trustStore.password=" + Certificates.PASSWORD);
    }
    return settings;
  }

  private ServerProcess start(int node, List<String> settings, List<String> members) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--data", folder.resolve("data" + node).toString()));
    options.addAll(List.of("--id", Integer.toString(node), "--set", "tickTime=100"));
    settings.forEach(each -> options.addAll(List.of("--set", each)));
    members.forEach(each -> options.addAll(List.of("--set", each)));
    if (!members.isEmpty()) {
      options.addAll(List.of("--port", "0"));
    }
    return ServerProcess.start(Options.parse(options));
  }

  private Socket connect(Path keys, int port) throws Exception {
    char[] password = Certificates.PASSWORD.toCharArray();
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(KeyStore.getInstance(keys.toFile(), password), password);
    TrustManagerFactory others = TrustManagerFactory.getInstance("PKIX");
    others.init(KeyStore.getInstance(trusted.toFile(), password));
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), others.getTrustManagers(), null);
    return tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
  }

  /** What the server answers to a client that asks who it is. */
  private static String identities(Socket socket) throws IOException {
    try (socket) {
      socket.setSoTimeout((int) DEADLINE.toMillis());
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      out.writeInt(44);
      out.write(ByteBuffer.allocate(44).putInt(12, 4_000).putInt(24, 16).array());
      in.skipNBytes(in.readInt());
      out.writeInt(8);
      out.writeInt(1);
      out.writeInt(WHO_AM_I);
      return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }
  }

  private static String ask(Socket socket) throws IOException {
    return ask(socket, "srvr");
  }

  private static String ask(Socket socket, String words) throws IOException {
    try (socket) {
      socket.setSoTimeout((int) DEADLINE.toMillis());
      socket.getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
