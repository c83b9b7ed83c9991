package dev.assay.systems.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import io.etcd.jetcd.api.StatusResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a member is started, and what its words mean. */
final class EtcdSystemTest {
  private static NodePlan plan(Map<String, String> settings) {
    return new NodePlan(
        "n2",
        2,
        Path.of("/run/nodes/n2"),
        2002,
        Map.of("peer", 3002),
        Map.of("n1", Map.of("peer", 3001)),
        Map.of("n1", 1, "n2", 2),
        Map.of("n1", "192.0.2.1", "n2", "192.0.2.2"),
        4002,
        settings);
  }

  @Test
  void aMemberListensLocallyAndAdvertisesAGatewayOnlyAddress() {
    Command command = new EtcdSystem().command(plan(Map.of("snapshot-count", "50")));
    assertThat(command.words())
        .contains(
            "--name=n2",
            "--data-dir=/run/nodes/n2/data",
            "--listen-client-urls=http://127.0.0.1:2002",
            "--listen-peer-urls=http://127.0.0.1:3002",
            "--initial-advertise-peer-urls=http://192.0.2.2:3002",
            "--snapshot-count=50")
        .anyMatch(word ->
            word.startsWith("--initial-cluster=")
                && word.contains("n1=http://192.0.2.1:3001")
                && word.contains("n2=http://192.0.2.2:3002"));
    assertThat(command.environment())
        .containsEntry("HTTP_PROXY", "socks5://127.0.0.1:4002")
        .containsEntry("NO_PROXY", "");
  }

  @Test
  void theVersionComesFromTheProgramOutput() {
    assertThat(EtcdSystem.version("etcd Version: 3.4.23\nGit SHA: none")).isEqualTo("3.4.23");
    assertThat(EtcdSystem.version("usage")).isEmpty();
    if (new EtcdSystem().missing(Map.of()).isEmpty()) {
      assertThat(new EtcdSystem().version(Map.of())).matches("3\\.\\d+\\.\\d+.*");
    }
  }

  @Test
  void aProgramReplacesTheOneOnThePath(@TempDir Path folder) throws Exception {
    Path program = Files.writeString(folder.resolve("mine"), "#!/bin/sh\necho etcd Version: 9.9\n");
    Map<String, String> settings = Map.of("program", program.toString(), "snapshot-count", "50");
    EtcdSystem etcd = new EtcdSystem();
    assertThatThrownBy(() -> etcd.version(settings))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is not executable");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    assertThat(etcd.version(settings)).isEqualTo("9.9");
    assertThat(etcd.missing(settings)).isEmpty();
    assertThat(etcd.image(settings).orElseThrow().programs()).containsExactly(program);
    assertThat(etcd.command(plan(settings)).words())
        .startsWith(program.toString())
        .contains("--snapshot-count=50")
        .noneMatch(word -> word.contains("program"));
    assertThat(etcd.commandInImage(plan(settings)).words()).startsWith(program.toString());
  }

  @Test
  void anImageThatTheEngineHasIsNamedByASetting() {
    Map<String, String> settings = Map.of("image", "etcd:v3.5", "snapshot-count", "50");
    EtcdSystem etcd = new EtcdSystem();
    assertThat(etcd.image(settings)).contains(Image.existing("etcd:v3.5"));
    assertThat(etcd.commandInImage(plan(settings)).words())
        .startsWith("etcd", "--name=n2")
        .contains("--snapshot-count=50")
        .noneMatch(word -> word.contains("image"));
    assertThatThrownBy(() -> etcd.command(plan(settings)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("needs --cluster docker");
  }

  @Test
  void clusterManagedSettingsCannotBeSet() {
    assertThatThrownBy(() -> new EtcdSystem().command(plan(Map.of("name", "x"))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("etcd's flag --name");
    assertThatThrownBy(() -> new EtcdSystem().command(plan(Map.of("a b", "x"))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void flagsHaveDigitsToo() {
    Command command = new EtcdSystem().command(plan(Map.of("enable-v2", "true")));
    assertThat(command.words()).contains("--enable-v2=true");
    assertThatThrownBy(() -> new EtcdSystem().command(plan(Map.of("2-a", "x"))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void otherArchitecturesSetTheUnsupportedArchVariable() {
    assertThat(EtcdSystem.willing("amd64")).isEmpty();
    assertThat(EtcdSystem.willing("aarch64")).containsEntry("ETCD_UNSUPPORTED_ARCH", "arm64");
    assertThat(EtcdSystem.willing("s390x")).containsEntry("ETCD_UNSUPPORTED_ARCH", "s390x");
    assertThat(new EtcdSystem().command(plan(Map.of())).environment())
        .containsAllEntriesOf(EtcdSystem.willing(System.getProperty("os.arch")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3.4.20",
        "3.4.23",
        "3.4.41",
        "3.5.0",
        "3.5.0-rc.1",
        "3.5.27",
        "3.6.0",
        "3.6.8",
        "3.6.8+git",
        "3.4.42-rc.0",
        "3.5.28-rc.0",
        "3.6.9-rc.0",
        "3.7.0-alpha.0",
        "image registry.k8s.io/etcd:3.5.21-0",
        "image 127.0.0.1:5000/etcd:v3.6.8",
        "3.4.23, upgraded to 3.6.9",
        "3.3.27, upgraded to 3.4.41"
      })
  void staleReadsAreAKnownIssueOfAffectedVersions(String version) {
    assertThat(cause(version, "pause")).contains("issue 20418").doesNotContain("unknown");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3.3.27",
        "3.4.19",
        "3.4.42",
        "3.4.100",
        "3.5.28",
        "3.6.9",
        "3.6.9+git",
        "3.7.0",
        "4.0.0",
        "image registry.k8s.io/etcd:3.6.9-0",
        "3.5.28, upgraded to 3.6.10"
      })
  void staleReadsAreNotAKnownIssueOfOtherVersions(String version) {
    assertThat(cause(version, "pause")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "image etcd",
        "image etcd:v3.6",
        "image 127.0.0.1:5000/etcd",
        "main",
        "3.5",
        "image etcd, upgraded to image etcd:v3.6.9"
      })
  void anUnknownVersionIsReported(String version) {
    assertThat(cause(version, "pause"))
        .contains("3.5.0 to 3.5.27")
        .contains("could not determine this run's version");
  }

  @Test
  void staleReadsAreNotTheCauseWithoutAPause() {
    assertThat(cause("3.5.27", "partition")).isEmpty();
  }

  private static String cause(String version, String fault) {
    Entry write = Entry.line(2, EntryType.OK, new Actor.Client(1), "write", 2L);
    Entry read = Entry.line(3, EntryType.OK, new Actor.Client(0), "read", 1L).withNode("n1");
    List<Entry> history =
        List.of(
            Entry.line(0, EntryType.EVENT, new Actor.Node("n1"), Events.LEADER, Map.of()),
            Entry.line(1, EntryType.EVENT, new Actor.Node("n2"), Events.LEADER, Map.of()),
            write,
            read);
    Guarantee stale =
        Guarantee.invalid("linearizable", "stale-read", "", List.of(), List.of(write, read));
    return new EtcdSystem()
        .knownCause(
            new Violation(stale, version, Map.of(), 3, Set.of(fault), true, history, _ -> false));
  }

  private static NodeStatus said(long member, long leader) {
    StatusResponse.Builder status = StatusResponse.newBuilder().setLeader(leader).setRaftTerm(7);
    status.getHeaderBuilder().setMemberId(member);
    return MemberStatus.of(status.build());
  }

  @Test
  void aMemberLeadsWhenItNamesItself() {
    assertThat(said(-5, -5).mode()).isEqualTo("leader");
    assertThat(said(-5, 6).mode()).isEqualTo("follower");
    assertThat(said(-5, 0).serves()).isFalse();
    assertThat(said(-5, 0).epoch()).isEqualTo(7);
  }

  @Test
  void aServerWithoutMembersServesWithoutARole() {
    assertThat(said(0, 0).servesUnled()).isTrue();
  }
}
