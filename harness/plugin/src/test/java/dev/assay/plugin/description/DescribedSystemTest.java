package dev.assay.plugin.description;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands, templates, hooks and clients. A socket of the test stands for the port of n1. */
@Timeout(120)
final class DescribedSystemTest {
  private static final String ODD = "a  b; touch x $(touch x) `touch x` '\"; * \\ {{name}}\n$HOME";
  private static final String PLAIN = "command: a\nclient: {program: exit}\n";

  /** Answers every operation with the value of a shell expression. */
  private static final String CLIENT =
      """
      echo '{"operations":["read","write","cas","leads"]}'
      while read line; do
        id=$((id + 1)); echo "{\\"id\\":$id,\\"type\\":\\"ok\\",\\"value\\":%s}"
      done
      """;

  private final ServerSocket port = new ServerSocket(0, 1_000, InetAddress.ofLiteral("127.0.0.1"));
  private Map<String, String> settings = Map.of();
  @TempDir private Path folder;

  DescribedSystemTest() throws IOException {}

  @AfterEach
  void closePort() throws IOException {
    port.close();
  }

  private SystemDefinition system(String yaml) throws IOException {
    String head =
        "name: a\nsettings: {mode: [strong, weak], text: ''}\nport: " + port.getLocalPort();
    Path file = Files.writeString(folder.resolve("assay.yaml"), head + "\n" + yaml);
    return new DescribedSystem(
            Description.read(file),
            null,
            name -> {
              throw new AssertionError(name);
            })
        .define(settings);
  }

  private NodePlan node(int number) throws IOException {
    return new NodePlan(
        "n" + number,
        number,
        Files.createDirectories(folder.resolve("run/nodes/n" + number)),
        0,
        Map.of(),
        Map.of(),
        Map.of("n1", 1, "n2", 2, "n3", 3),
        Map.of("n1", "127.0.0.1", "n2", "127.0.0.2", "n3", "127.0.0.3"),
        0,
        settings);
  }

  @Test
  void anActionGetsBothNodesAndItsChoiceAndIsProvenByItsExitStatus() throws Exception {
    List<MaintenanceAction> actions =
        system(
                PLAIN
                    +
"""
actions:
  move: {run: 'echo {{name}} {{member.host}} $(({{choice}} + 1))', node: leader}
  refused: echo busy; exit 3
""")
            .server()
            .actions();
    var request = new MaintenanceAction.Request(member(1), member(3), 41);
    assertThat(actions).extracting(MaintenanceAction::onLeader).containsExactly(true, false);
    assertThat(actions.getFirst().call().perform(request)).endsWith("n1 127.0.0.3 42");
    assertThatThrownBy(() -> actions.getLast().call().perform(request))
        .hasMessage("its command exited with 3: busy");
    assertThatThrownBy(() -> system(PLAIN + "actions: {a: {run: b, timeout: 1m}}"))
        .hasMessageContaining("at most 30s");
  }

  private MaintenanceAction.Member member(int number) throws IOException {
    return new MaintenanceAction.Member("n" + number, "127.0.0.1", 0, Optional.of(node(number)));
  }

  private String output(String command) throws IOException {
    SystemUnderTest.Command start =
        system("client: {program: a}\ncommand: |\n" + command.indent(2))
            .server()
            .launcher()
            .command(node(2));
    ProcessBuilder builder = new ProcessBuilder(start.words()).redirectErrorStream(true);
    builder.environment().putAll(start.environment());
    return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf %s '<'{{set.text}}'>'",
        "printf %s \"<{{set.text}}>\"",
        "printf %s '<{{set.text}}>'",
        "printf %s \"<$(printf %s {{set.text}})>\"",
        "printf %s \"<$(printf %s '{{set.text}}')>\"",
        "printf %s \"<`printf %s {{set.text}}`>\"",
        "# it's a comment\n: \\' \"'\" '\"'; printf '<%s>' {{ set.text }}",
        "(: $((1 << ({{number}} + 1)))); printf '<%s>' {{set.text}}"
      })
  void aValueIsOneWordAndNeverSyntax(String command) throws IOException {
    settings = Map.of("text", ODD);
    assertThat(output(command)).isEqualTo("<" + ODD + ">");
    assertThat(folder.resolve("x")).doesNotExist();
  }

  @Test
  void commandsRunInTheFolderOfTheFile() throws IOException {
    assertThat(output("echo * $(({{number}} * 10)) {{index}} {{set.mode}} '\\{{a}} {{.B}}'"))
        .isEqualTo("assay.yaml run 20 1 strong {{a}} {{.B}}\n");
  }

  @Test
  void templatesGetListsAndSettingsAndAreNotWrittenOverTheServersChanges() throws IOException {
    settings = Map.of("mode", "weak");
    SystemDefinition system =
        system(
            PLAIN
                + """
                lists:
                  all: "{{number}}@{{host}}"
                  others: {each: "{{name}}", separator: "\\n", self: false}
                files: {conf/a: "{{list.all}} {{set.mode}}\\n{{list.others}}"}
                """);
    var _ = system.server().launcher().command(node(2));
    Path file = node(2).folder().resolve("conf/a");
    assertThat(file).hasContent("1@127.0.0.1,2@127.0.0.2,3@127.0.0.3 weak\nn1\nn3");
    Files.writeString(file, "rewritten");
    var _ = system.server().launcher().command(node(2));
    assertThat(file).hasContent("rewritten");
  }

  @Test
  void undeclaredSettingsAndChoicesAreRefused() throws IOException {

    settings = Map.of("mod", "weak");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> system(PLAIN))
        .withMessageContaining("did you mean mode?");
    settings = Map.of("older.mode", "waek");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> system(PLAIN))
        .withMessageContaining("did you mean weak?");
  }

  @Test
  void initIsRepeatedUntilItSucceeds() throws Exception {
    system(PLAIN + "hooks: {init: 'echo {{name}} >> calls; test $(wc -l < calls) = 3'}")
        .server()
        .ability(Abilities.Bootstrap.class)
        .orElseThrow()
        .initialize(List.of(node(1), node(2)), () -> true);
    assertThat(folder.resolve("calls")).hasContent("n1\nn1\nn1");
    assertThat(folder.resolve("run/hooks.log"))
        .hasContent("n1: hook init exited with 1\nn1: hook init exited with 0");
  }

  @Test
  void aFailedInitNamesNodeStatusAndOutput() throws IOException {
    SystemDefinition system = system(PLAIN + "hooks: {init: 'echo no quorum >&2; exit 3'}");
    assertThatIOException()
        .isThrownBy(() ->
            system
                .server()
                .ability(Abilities.Bootstrap.class)
                .orElseThrow()
                .initialize(List.of(node(1)), () -> false))
        .withMessageStartingWith("n1: hook init exited with 3: no quorum");
  }

  @Test
  void aHookIsKilledAtItsTimeout() throws IOException {
    SystemDefinition system = system(PLAIN + "hooks: {init: {run: yes again, timeout: 300ms}}");
    assertThatIOException()
        .isThrownBy(() ->
            system
                .server()
                .ability(Abilities.Bootstrap.class)
                .orElseThrow()
                .initialize(List.of(node(1)), () -> true))
        .withMessageStartingWith("n1: hook init timed out and was killed");
  }

  @Test
  void aClientProgramThatCannotStartIsReportedRatherThanItsMissingOperations() throws IOException {
    SystemDefinition system = system("command: a\nclient: {program: echo no module; exit 2}");
    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(system.clients()::unsupportedWorkloads)
        .withMessageContaining("wrote no greeting")
        .withMessageContaining("exited with 2: no module");
  }

  /** Asks until the first probe has ended; each question waits for it for a while. */
  private NodeStatus status(SystemDefinition system) throws IOException {
    NodeStatus status = system.server().probe().status(node(1));
    while (!status.reachable() && !Thread.currentThread().isInterrupted()) {
      status = system.server().probe().status(node(1));
    }
    return status;
  }

  @Test
  void theHooksExitStatusDecidesTheRole() throws IOException {
    assertThat(status(system(PLAIN)).mode()).isEqualTo("serving");
    assertThat(status(system(PLAIN + "hooks: {leader: sleep 1.5}")).mode()).isEqualTo("leader");
    assertThat(status(system(PLAIN + "hooks: {leader: exit 1}")).mode()).isEqualTo("follower");
    assertThat(status(system(PLAIN + "hooks: {leader: exit 2}")).serves()).isFalse();
    assertThat(status(system(PLAIN + "hooks: {leader: exit 0, ready: 'echo busy; exit 1'}")))
        .isEqualTo(new NodeStatus(true, "", -1, "hook ready exited with 1: busy"));
    SystemDefinition leading = system(PLAIN + "hooks: {leader: exit 0}");
    assertThat(status(leading).leads()).isTrue();
    port.close();
    assertThat(leading.server().probe().status(node(1)).detail())
        .startsWith("cannot connect to 127.0.0.1:");
  }

  @Test
  @Tag("runs")
  void aSlowClientProgramReportsTheLeader() throws IOException {
    Files.writeString(folder.resolve("client.sh"), "sleep 1.5\n" + CLIENT.formatted("true"));
    SystemDefinition system = system("command: a\nclient: {program: sh client.sh}");
    assertThat(system.server().probe().reportsLeader()).isTrue();
    assertThat(status(system).mode()).isEqualTo("leader");
  }

  private Outcome firstRead(String follows) throws Exception {
    String value = "\\\"$ASSAY_SET_MODE $ASSAY_ADDRESS $ASSAY_ADDRESSES\\\"";
    Files.writeString(folder.resolve("client.sh"), CLIENT.formatted(value));
    SystemDefinition system =
        system("command: a\nclient: {program: sh client.sh, follows: %s}".formatted(follows));
    system
        .server()
        .ability(Abilities.Bootstrap.class)
        .orElseThrow()
        .initialize(List.of(node(1), node(2), node(3)), () -> true);
    try (Client client =
        system
            .clients()
            .clients(Workloads.named("register"), _ -> "proxy:1", "run", 1)
            .open(0, "n2")) {
      CompletableFuture<Outcome> outcome = new CompletableFuture<>();
      client.invoke(new Operation("read", "r", null), outcome::complete);
      return outcome.get();
    }
  }

  @Test
  void aClientGetsTheSettingsAndEitherItsProxyOrAllAddresses() throws Exception {
    settings = Map.of("mode", "weak");
    assertThat(firstRead("node")).isEqualTo(new Outcome.Ok("weak proxy:1 proxy:1", null));
    String all = "weak 127.0.0.2:P 127.0.0.1:P,127.0.0.2:P,127.0.0.3:P";
    assertThat(firstRead("leader"))
        .isEqualTo(new Outcome.Ok(all.replace("P", "" + port.getLocalPort()), null));
  }

  @Test
  void membersLeaveAndJoinByHooks() throws Exception {
    Files.writeString(folder.resolve("members"), "n1\n127.0.0.2:7\n127.0.0.33\n");
    SystemDefinition system =
        system(
            PLAIN
                + """
                environment: {JOINED: "{{joined}}"}
                hooks:
                  members: cat members
                  leave: sed -i /{{member.host}}:/d members
                  join: echo {{member.name}} >> members
                """);
    SystemUnderTest.Membership members =
        system.server().ability(SystemUnderTest.Membership.class).orElseThrow();
    assertThat(members.members(node(1))).containsExactlyInAnyOrder("n1", "n2");
    members.leave(node(2), node(1));
    assertThat(members.members(node(1))).containsExactly("n1");
    members.join(node(2), node(1));
    assertThat(members.members(node(1))).containsExactlyInAnyOrder("n1", "n2");
    assertThat(system.server().launcher().command(node(2)).environment())
        .containsEntry("JOINED", "true");
    assertThat(system.server().launcher().command(node(1)).environment())
        .containsEntry("JOINED", "false");
  }

  @Test
  void joinIsCalledEvenIfAnOldListStillHasTheMember() throws Exception {
    String hooks =
        "hooks: {members: echo n1 n2, leave: 'true', join: 'touch {{member.name}}.new'}\n";
    var members = system(PLAIN + hooks).server().ability(SystemUnderTest.Membership.class);
    members.orElseThrow().join(node(2), node(1));
    assertThat(folder.resolve("n2.new")).exists();
  }

  @Test
  void anErrorOnStderrIsNoListOfMembersAndNoVersion() throws Exception {
    SystemDefinition system =
        system(
            PLAIN
                + """
                version: echo libfoo 9.9 is old >&2; echo 1.2
                hooks:
                  members: echo cannot reach n1 >&2
                  leave: touch left
                  join: "true"
                """);
    SystemUnderTest.Membership members =
        system.server().ability(SystemUnderTest.Membership.class).orElseThrow();
    assertThatThrownBy(() -> members.members(node(1)))
        .hasMessageContainingAll("printed no node's name or host on stdout", "cannot reach n1");
    members.leave(node(2), node(1));
    assertThat(folder.resolve("left")).exists();
    assertThat(system.server().launcher().version(Map.of())).isEqualTo("1.2");
  }

  @Test
  void claimsAndTheVersionReachTheSystem() throws IOException {
    SystemDefinition system =
        system(
            PLAIN
                + """
                version: echo Server v1.2.3 {{set.mode}}
                programs: [no-such-program]
                claims: {registers: sequential, failover: none, recovery: 2m, keeps-data: false,
                         checked-files: "*.wal"}
                """);
    assertThat(system.server().launcher().version(settings)).isEqualTo("1.2.3");
    assertThat(system.server().launcher().missing(settings)).contains("no-such-program");
    assertThat(system.clients().unsupportedWorkloads())
        .containsKey("register")
        .doesNotContainKey("register-local");
    assertThat(system.claims().failoverMillis()).isZero();
    assertThat(system.claims().recoveryMillis()).isEqualTo(Duration.ofMinutes(2).toMillis());
    assertThat(system.claims().keepsData()).isFalse();
    assertThat(
            system
                .server()
                .ability(Abilities.CheckedFiles.class)
                .orElseThrow()
                .durableFiles(List.of("1.wal", "lock"))
                .log())
        .containsExactly("1.wal");
  }

  @Test
  void withoutRestartsNoFaultMayEndAProcess() throws IOException {
    var system = system(PLAIN + "claims: {restarts: false, keeps-data: false}\n");
    assertThat(system.server().unsupportedActions().keySet().stream().map(ActionKind::word))
        .contains("kill", "stop", "power-loss", "memory", "disk-error", "membership")
        .doesNotContain("cut", "pause", "clock-jump");
    assertThatThrownBy(() -> system(PLAIN + "claims: {restarts: false}\n"))
        .hasMessageContaining("claims.restarts: false needs keeps-data: false");
  }

  /** A client of n2 whose program logs each request and completes it with these fields. */
  private Client completing(String workload, String operation, String fields) throws Exception {
    Files.writeString(
        folder.resolve("client.sh"),
        """
        echo '{"operations":["read","write","cas","%s"]}'
        while read line; do
          echo "$line" >> requests
          id=$((id + 1)); echo '{"id":'$id',%s}'
        done
        """
            .formatted(operation, fields.replace('`', '"')));
    SystemDefinition system =
        system("command: a\nclient: {program: sh client.sh, follows: leader}");
    system
        .server()
        .ability(Abilities.Bootstrap.class)
        .orElseThrow()
        .initialize(List.of(node(1), node(2), node(3)), () -> true);
    return system
        .clients()
        .clients(Workloads.named(workload), _ -> "proxy:1", "run", 1)
        .open(0, "n2");
  }

  /** On a slow machine, the first operations fail while the program starts. */
  private static Outcome outcome(Client client, Operation operation) throws Exception {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    client.invoke(operation, outcome::complete);
    return outcome.get().toString().contains("still being opened")
        ? outcome(client, operation)
        : outcome.get();
  }

  @ParameterizedTest
  @CsvSource({"set-up, 1", "add, 0"})
  void onlyAProgramThatDeclaresTheSetUpGetsItAndNeverFromAProbe(String declared, int times)
      throws Exception {
    try (Client client = completing("register", declared, "`type`:`ok`,`value`:null")) {
      assertThat(outcome(client, Operation.SET_UP)).isInstanceOf(Outcome.Ok.class);
      assertThat(outcome(client, Operation.PROBE)).isInstanceOf(Outcome.Ok.class);
    }
    List<String> requests = Files.readAllLines(folder.resolve("requests"));
    assertThat(requests).filteredOn(line -> line.contains("\"f\":\"set-up\"")).hasSize(times);
    assertThat(requests).filteredOn(line -> line.contains("run-set-up")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "register | `deadlock`,`answered`:true | true",
        "register | `contended`,`answered`:false | false",
        "register | `contended` | true",
        "register | `deadlock` | false",
        "register | `held` | false",
        "set | `held` | true"
      })
  void aProgramMayStateWhetherTheServerAnswered(String workload, String error, boolean answered)
      throws Exception {
    try (Client client = completing(workload, "add", "`type`:`fail`,`error`:" + error)) {
      assertThat(((Outcome.Fail) outcome(client, new Operation("read", "r", null))).answered())
          .isEqualTo(answered);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n3", "127.0.0.3:PORT"})
  void aProgramIdentifiesTheAnsweringNodeByNameOrAddress(String node) throws Exception {
    String fields =
        "`type`:`ok`,`answeredBy`:`%s`".formatted(node.replace("PORT", "" + port.getLocalPort()));
    try (Client client = completing("register", "add", fields)) {
      assertThat(outcome(client, new Operation("write", "r", 1L))).isInstanceOf(Outcome.Ok.class);
      assertThat(client.answeredBy()).isEqualTo("n3");
    }
  }
}
