package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.server.bytes.ByteWriter;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients and servers prove who they are, or are turned away. */
@Tag("simulation")
@Tag("slow")
class TlsIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int GET_DATA = 4;
  private static final int WHO_AM_I = 107;
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  @TempDir private static Path keys = Path.of("");
  @TempDir private Path folder = Path.of("");
  private static Path server = keys;
  private static Path friend = keys;
  private static Path stranger = keys;
  private static Path named = keys;
  private static Path distant = keys;
  private static Path trusted = keys;

  @BeforeAll
  static void make() throws Exception {
    Certificates certificates =
        new Certificates(keys, "server", "friend", "stranger", "named", "distant");
    named = certificates.keys("named");
    distant = certificates.keys("distant");
    server = certificates.keys("server");
    friend = certificates.keys("friend");
    stranger = certificates.keys("stranger");
    trusted = certificates.trusting("server", "friend", "named", "distant");
  }

  @Test
  void acceptsAuthenticatedClients() throws Exception {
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
  void onlyAuthenticatedServersJoin() throws Exception {
    List<String> members = members();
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
  void portUnificationLetsThePlainPortAcceptTlsAndNotTheReverse() throws Exception {
    List<String> settings = tls("ssl.", server, false);
    settings.addAll(List.of("client.portUnification=true", "clientPort=0"));
    settings.add("secureClientPort=" + FreePorts.some(1).getFirst());
    try (ServerProcess process = start(1, settings, List.of())) {
      assertThat(process.awaitServing(DEADLINE)).isPresent();
      int plain = process.clientPort();
      int secure = process.secureClientPort();

      assertThat(ask(new Socket(LOOPBACK, plain), "ruok")).isEqualTo("imok");
      assertThat(identities(new Socket(LOOPBACK, plain))).contains("ip").doesNotContain("x509");
      assertThat(identities(connect(friend, plain))).contains("CN=friend");
      assertThatThrownBy(() -> ask(connect(stranger, plain))).isInstanceOf(IOException.class);
      assertThat(identities(connect(friend, secure))).contains("CN=friend");
      assertThatThrownBy(() -> identities(new Socket(LOOPBACK, secure)))
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void anX509AclNeedsNoFurtherSetting() throws Exception {
    List<String> settings = tls("ssl.", server, false);
    settings.addAll(List.of("client.portUnification=true", "clientPort=0"));
    try (ServerProcess process = start(1, settings, List.of())) {
      assertThat(process.awaitServing(DEADLINE)).isPresent();
      int port = process.clientPort();
      try (OfficialClient plain = OfficialClient.connect(port, new Watching())) {
        List<ACL> acl = new ArrayList<>(List.of(new ACL(Perms.ALL, new Id("x509", "CN=friend"))));
        byte[] secret = "secret".getBytes(StandardCharsets.UTF_8);
        plain.create("/x", secret, acl, CreateMode.PERSISTENT);
        assertThatThrownBy(() -> plain.getData("/x", false, null))
            .isInstanceOf(KeeperException.NoAuthException.class);
      }
      byte[] read = new ByteWriter().int32(1).int32(GET_DATA).string("/x").int8(0).toBytes();
      assertThat(request(connect(friend, port), read)).contains("secret");
      assertThat(request(connect(server, port), read)).doesNotContain("secret");
    }
  }

  /** ZooKeeper's three rolling restarts; each restarted node must rejoin the other two. */
  @Test
  void quorumTlsIsSwitchedOnWithoutLosingTheQuorum() throws Exception {
    List<String> members = members();
    members.addAll(tls("ssl.quorum.", server, false));
    Map<Integer, ServerProcess> running = new HashMap<>();
    try {
      for (int node = 1; node <= 3; node++) {
        running.put(node, start(node, List.of(), members));
      }
      for (List<String> step :
          List.of(
              List.of("sslQuorum=false", "portUnification=true"),
              List.of("sslQuorum=true", "portUnification=true"),
              List.of("sslQuorum=true", "portUnification=false"))) {
        for (int node = 1; node <= 3; node++) {
          Objects.requireNonNull(running.remove(node)).close();
          running.put(node, start(node, step, members));
          for (ServerProcess each : running.values()) {
            assertThat(each.awaitServing(DEADLINE)).as("%s on node %d", step, node).isPresent();
          }
        }
      }
    } finally {
      running.values().forEach(ServerProcess::close);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "secureClientPort=2281, 127.0.0.1",
    "secureClientPort=2281 clientPortAddress=127.0.0.5, 127.0.0.5",
    "secureClientPort=2281 clientPortAddress=0.0.0.0 secureClientPortAddress=127.0.0.6, 127.0.0.6",
    "secureClientPort=2281 server.1=a:1:2;127.0.0.5:2181, 127.0.0.5",
    "server.1=a:1:2;127.0.0.5:2181;2281, 127.0.0.5",
    "server.1=a:1:2;;2281 clientPortAddress=127.0.0.5, 127.0.0.5",
    "server.1=a:1:2;127.0.0.5:2181;127.0.0.7:2281, 127.0.0.7",
    "server.1=a:1:2;;2281 secureClientPortAddress=127.0.0.6, 127.0.0.6"
  })
  void theTlsPortIsAtTheConfiguredAddress(String lines, String host) throws Exception {
    List<String> settings = tls("ssl.", server, false);
    settings.addAll(List.of(lines.split(" ", -1)));
    assertThat(config(1, settings, List.of()).secureClient()).contains(new Address(host, 2281));
  }

  @Test
  void clientHostnameVerificationRefusesACertificateOfAnotherAddress() throws Exception {
    List<String> settings = tls("ssl.", server, false);
    settings.addAll(List.of("secureClientPort=0", "ssl.clientHostnameVerification=true"));
    try (ServerProcess process = start(1, settings, List.of())) {
      int port = process.secureClientPort();
      InetAddress other = InetAddress.ofLiteral("127.0.0.2");

      assertThat(ask(connect(friend, port), "ruok")).isEqualTo("imok");
      assertThatThrownBy(() -> ask(sockets(friend).createSocket(LOOPBACK, port, other, 0)))
          .isInstanceOf(IOException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ssl.quorum.clientAuth=need, true, false",
    "ssl.quorum.allowReverseDnsLookup=false, false, false",
    "ssl.quorum.clientHostnameVerification=false, true, true"
  })
  void aConnectingServersCertificateMustNameItsAddressOrHost(
      String setting, boolean byName, boolean ofAnotherHost) throws Exception {
    List<String> members = members();
    int port = Integer.parseInt(members.getFirst().replaceFirst(".*:", ""));
    members.addAll(List.of("sslQuorum=true", setting));
    try (ServerProcess _ = start(1, tls("ssl.quorum.", server, false), members)) {
      assertThat(isAdmitted(friend, port)).isTrue();
      assertThat(isAdmitted(stranger, port)).isFalse();
      assertThat(isAdmitted(named, port)).isEqualTo(byName);
      assertThat(isAdmitted(distant, port)).isEqualTo(ofAnotherHost);
    }
  }

  /** With TLS 1.2, a client's handshake ends only after the server has checked it. */
  private boolean isAdmitted(Path keys, int port) throws Exception {
    try (SSLSocket socket = (SSLSocket) connect(keys, port)) {
      socket.setSoTimeout((int) DEADLINE.toMillis());
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      socket.startHandshake();
      return true;
    } catch (SSLException | SocketException _) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ssl.enabledProtocols=TLSv13", "ssl.ciphersuites=STRONG"})
  void anUnknownProtocolOrCipherSuiteStopsTheStart(String setting) throws Exception {
    List<String> settings = tls("ssl.", server, false);
    settings.addAll(List.of("secureClientPort=0", setting));
    assertThatThrownBy(() -> config(1, settings, List.of()))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining(setting.substring(setting.indexOf('=') + 1));
  }

  @Test
  void reportsAMissingFileInOneLine() throws Exception {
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

  private static List<String> members() throws IOException {
    List<Integer> ports = FreePorts.some(6);
    List<String> members = new ArrayList<>();
    for (int node = 1; node <= 3; node++) {
      members.add(
          "server.%d=127.0.0.1:%d:%d"
              .formatted(node, ports.get(2 * node - 2), ports.get(2 * node - 1)));
    }
    return members;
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
    return ServerProcess.start(config(node, settings, members));
  }

  private ServerConfig config(int node, List<String> settings, List<String> members) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--data", folder.resolve("data" + node).toString()));
    options.addAll(List.of("--id", Integer.toString(node), "--set", "tickTime=100"));
    // A busy machine must neither end a session nor cause an election.
    options.addAll(List.of("--set", "syncLimit=100", "--set", "initLimit=100"));
    options.addAll(List.of("--set", "maxSessionTimeout=30000"));
    settings.forEach(each -> options.addAll(List.of("--set", each)));
    members.forEach(each -> options.addAll(List.of("--set", each)));
    if (!members.isEmpty()) {
      options.addAll(List.of("--port", "0"));
    }
    return Options.parse(options);
  }

  private Socket connect(Path keys, int port) throws Exception {
    return sockets(keys).createSocket(LOOPBACK, port);
  }

  private static SSLSocketFactory sockets(Path keys) throws Exception {
    char[] password = Certificates.PASSWORD.toCharArray();
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(KeyStore.getInstance(keys.toFile(), password), password);
    TrustManagerFactory others = TrustManagerFactory.getInstance("PKIX");
    others.init(KeyStore.getInstance(trusted.toFile(), password));
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), others.getTrustManagers(), null);
    return tls.getSocketFactory();
  }

  /** What the server answers to a client that asks who it is. */
  private static String identities(Socket socket) throws IOException {
    return request(socket, new ByteWriter().int32(1).int32(WHO_AM_I).toBytes());
  }

  /** Opens a session and returns the answer to one request. */
  private static String request(Socket socket, byte[] request) throws IOException {
    try (socket) {
      socket.setSoTimeout((int) DEADLINE.toMillis());
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      out.writeInt(44);
      out.write(ByteBuffer.allocate(44).putInt(12, 4_000).putInt(24, 16).array());
      in.skipNBytes(in.readInt());
      out.writeInt(request.length);
      out.write(request);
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
