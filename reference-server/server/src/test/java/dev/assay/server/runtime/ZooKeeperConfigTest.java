package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.server.node.Reconfiguration;
import dev.assay.server.tree.StateMachine;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms that configurations of ZooKeeper have in the wild. */
class ZooKeeperConfigTest {
  private static final String ONE = "dataDir=/d\nmyid=1\n";

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      value = {
        "a:1:2;31337 -> 127.0.0.1:31337",
        "a:1:2:participant;0.0.0.0:2182 -> 0.0.0.0:2182",
        "a:1:2:PARTICIPANT ; 2182 -> 127.0.0.1:2182",
        "[::1]:1:2;[::1]:2182 -> [::1]:2182",
        "::1:1:2;2182 -> 127.0.0.1:2182",
        "a:1:2; -> 127.0.0.1:2181",
        "a:1:2:participant -> 127.0.0.1:2181"
      })
  void takesTheClientAddressFromItsOwnServerLine(String line, String client) throws IOException {
    ServerConfig config = load(ONE + "server.2=b:1:2;9\nserver.1=" + line);

    assertThat(config.client()).hasToString(client);
    assertThat(config.peers().get(1))
        .extracting(Peer::election)
        .extracting(Address::port)
        .isEqualTo(2);
    assertThat(config.warnings()).isEmpty();
  }

  @Test
  void aServerMayFollowWithoutAVote() throws IOException {
    ServerConfig config =
        load(
            ONE
                + "peerType=participant\nserver.1=a:1:2\nserver.0=b:1:2:participant\n"
                + "server.300=c:1:2:observer;0.0.0.0:2181;b:2281");

    assertThat(config.members(false)).containsExactly(0, 1);
    assertThat(config.members(true)).containsExactly(300);
    assertWrong(StartFailure.USAGE, ONE + "server.1=a:1:2:observer")
        .hasMessageContaining("one must be a participant");
  }

  @Test
  void reportsMembersToClientsAsZooKeeperDoes() throws IOException {
    assertThat(
            load(ONE
                    + "clientPort=9\nserver.2=b:1:2;2181\nserver.1=a:1:2\n"
                    + "server.30=[::1]:1:2:observer;c:7;8")
                .core()
                .members()
                .text())
        .isEqualTo(
            "server.1=a:1:2:participant\nserver.2=b:1:2:participant;0.0.0.0:2181\n"
                + "server.30=[::1]:1:2:observer;c:7\nversion=0");
  }

  @Test
  void aSingleVoterIsListedOnlyIfItMayNotRunStandalone() throws IOException {
    assertThat(shownMembers("server.1=a:1:2\nserver.2=b:1:2:observer")).isEmpty();
    assertThat(shownMembers("standaloneEnabled=false")).isEmpty();
    assertThat(shownMembers("standaloneEnabled=false\nserver.1=a:1:2"))
        .isEqualTo("server.1=a:1:2:participant\nversion=0");
  }

  private String shownMembers(String lines) throws IOException {
    return new Reconfiguration(load(ONE + lines).core())
        .shown(new StateMachine(Set.of()).state())
        .text();
  }

  @Test
  void numbersMayBeHexAndALeadingZeroIsNotOctal() throws IOException {
    ServerConfig.Limits limits =
        load(ONE + "jute.maxbuffer=0x9fffff\ntickTime=010\nznode.container.checkIntervalMs=0X10")
            .limits();

    assertThat(limits.frameBytes()).isEqualTo(10_485_759);
    assertThat(limits.tickMillis()).isEqualTo(10);
  }

  @ParameterizedTest
  @CsvSource({"0,1000000000", "-1,1000000000", "2147483647,1000000000", "7,7"})
  void maxCnxnsOfZeroIsNoLimit(int value, int limit) throws IOException {
    assertThat(load(ONE + "maxCnxns=" + value).limits().clientConnections()).isEqualTo(limit);
  }

  @Test
  void aStandaloneServerNeedsNoId() throws IOException {
    assertThat(load("dataDir=/nowhere\nserver.5=a:1:2").node()).isEqualTo(5);
  }

  @Test
  void reportsDifferencesFromZooKeeperInOneLine() throws IOException {
    assertThat(load("dataDir=/d").unlikeZooKeeper())
        .contains("clientPortAddress", "maxClientCnxns", "maxCnxns", "tickTime")
        .doesNotContain("\n");
    assertThat(
            load("dataDir=/d\nclientPortAddress=::\nmaxClientCnxns=0\nmaxCnxns=0\ntickTime=9")
                .unlikeZooKeeper())
        .isEmpty();
  }

  @Test
  void adminCommandsAreServedOnlyIfConfigured() throws IOException {
    assertThat(load("dataDir=/d").admin()).isEmpty();
    assertThat(load("dataDir=/d\nadmin.enableServer=true").admin())
        .containsExactly(new Address("127.0.0.1", 8080));
    assertThat(load("dataDir=/d\nadmin.enableServer=false\nadmin.serverPort=1").admin()).isEmpty();
    assertThat(
            load("dataDir=/d\nadmin.serverPort=1\nadmin.serverAddress=0.0.0.0\n"
                    + "metricsProvider.httpPort=7000")
                .admin())
        .containsExactly(new Address("0.0.0.0", 1), new Address("127.0.0.1", 7000));
  }

  @Test
  void clientAddressKeysOverrideTheServerLine() throws IOException {
    ServerConfig config =
        load(ONE + "clientPort=7\nclientPortAddress=[::1]\nserver.1=a:1:2;0.0.0.0:2181");

    assertThat(config.client()).isEqualTo(new Address("::1", 7));
    assertThat(config.warnings()).singleElement().asString().contains("2181", "clientPort=7");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      value = {
        "server.1=a:1:2|b:1:2 -> multiple addresses are not supported",
        "group.1=1:2:3 -> every server has one vote",
        "weight.1=2 -> every server has one vote",
        "sslQuorum=yes -> must be true or false",
        "server.1=a:1:2:leader -> unknown role: leader",
        "server.1=a:1:2;3;4;5 -> a server line may have at most two semicolons",
        "server.1=a:1:2;many -> invalid port: many",
        "server.1=a:1:2;b:70000 -> invalid port: 70000",
        "server.1=a:1 -> expected host:quorumPort:electionPort",
        "server.1=a:1:70000 -> invalid port: 70000",
        "dataDir= -> the path is empty",
        "dataLogDir= -> the path is empty",
        "jute.maxbuffer=0x -> must be an integer",
        "znode.container.checkIntervalMs=soon -> must be an integer",
        "dataDir=\\u12 -> backslash"
      })
  void reportsUnsupportedFeaturesInOneLine(String line, String why) {
    assertWrong(StartFailure.USAGE, ONE + line)
        .hasMessageStartingWith(directory.resolve("zoo.cfg") + " line 3: ")
        .hasMessageContaining(why)
        .hasMessageNotContaining("\n");
  }

  @Test
  void readsTheFormatOfJavasProperties() throws IOException {
    ServerConfig config =
        load(
            "! a comment\r\n  tickTime 200\r\ninitLimit : 7\r\nsyncLimit\t=\t3\r\n"
                + "dataDir=/a\\\\b\\u00fc\\ c\\\r\n    /d  \r\nserver.1: a:1:2\rmyid=1");

    assertThat(config.limits().tickMillis()).isEqualTo(200);
    assertThat(config.limits().initTicks()).isEqualTo(7);
    assertThat(config.limits().syncTicks()).isEqualTo(3);
    assertThat(config.dataDirectory()).isEqualTo(Path.of("/a\\b\u00fc c/d"));
    assertThat(config.peers()).containsOnlyKeys(1);
  }

  @Test
  void aContinuedLineIsCountedOnce() {
    assertWrong(StartFailure.USAGE, "dataDir=/d\\\n/e\ntickTime=soon")
        .hasMessageContaining("line 3: tickTime=soon");
  }

  @Test
  void readsLatin1AndEscapesAsZooKeeperDoes() throws IOException {
    assertThat(load("# Gr\u00fc\u00dfe \u6f22\r\ndataDir=/d\r\n").warnings()).isEmpty();
    assertThat(load("dataDir=/\u00fc\\u6f22", StandardCharsets.ISO_8859_1).dataDirectory())
        .isEqualTo(Path.of("/\u00fc\u6f22"));
    Files.writeString(directory.resolve("myid"), "2\r\n");
    assertThat(load("dataDir=" + directory + "\nserver.2=a:1:2").node()).isEqualTo(2);
  }

  @Test
  void refusesAnEncodingThatWouldHideOrChangeASetting() throws IOException {
    assertWrong(StartFailure.USAGE, "dataDir=/\u00fc").hasMessageContainingAll("line 1", "UTF-8");
    assertWrong(StartFailure.NO_INPUT, "dataDir=/d", StandardCharsets.UTF_16)
        .hasMessageContainingAll("zoo.cfg", "save it as Latin-1");
    assertWrong(StartFailure.NO_INPUT, "\uFEFFdataDir=/d").hasMessageContaining("byte order mark");
    assertThat(load("\uFEFF# comment\ndataDir=/d").dataDirectory()).isEqualTo(Path.of("/d"));
  }

  @Test
  void readsTheServersFromTheFileThatIsNamedForThem() throws IOException {
    Path servers = directory.resolve("zoo.cfg.dynamic.100000000");
    Files.writeString(servers, "server.1=a:1:2:participant;0.0.0.0:2182\nserver.2=b:1:2\n");

    ServerConfig config = load(ONE + "dynamicConfigFile=" + servers);

    assertThat(config.peers()).containsOnlyKeys(1, 2);
    assertThat(config.client()).hasToString("0.0.0.0:2182");
    assertWrong(StartFailure.NO_INPUT, ONE + "dynamicConfigFile=" + directory.resolve("none"))
        .hasMessageContaining("none: it does not exist");
  }

  private AbstractThrowableAssert<?, ?> assertWrong(int exitCode, String text) {
    return assertWrong(exitCode, text, StandardCharsets.UTF_8);
  }

  private AbstractThrowableAssert<?, ?> assertWrong(int exitCode, String text, Charset charset) {
    return assertThatThrownBy(() -> load(text, charset))
        .isInstanceOfSatisfying(
            StartFailure.class, failure -> assertThat(failure.exitCode()).isEqualTo(exitCode));
  }

  private ServerConfig load(String text) throws IOException {
    return load(text, StandardCharsets.UTF_8);
  }

  private ServerConfig load(String text, Charset charset) throws IOException {
    return ServerConfig.load(Files.writeString(directory.resolve("zoo.cfg"), text, charset));
  }
}
