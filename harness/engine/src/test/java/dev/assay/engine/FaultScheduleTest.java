package dev.assay.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import dev.assay.workloads.BuiltInWorkload;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultScheduleTest {
  private static ScriptedRun onGroups(String text) {
    Map<String, List<String>> others = Map.of("etcd", List.of("etcd-1", "etcd-2"));
    return FaultSchedule.parse("s", text)
        .on(RunRequest.DEFAULTS, new NodeGroups("db", List.of("n1", "n2", "n3"), others));
  }

  @ParameterizedTest
  @CsvSource({
    "kill, etcd:leader, etcd:kill, etcd:leader",
    "etcd:kill, etcd:all, etcd:kill, etcd-1+etcd-2",
    "kill, db:f2+etcd:n2, kill, f2+etcd-2",
    "db:kill, all, kill, n1+n2+n3"
  })
  void aStepBelongsToTheGroupOfItsFirstRole(String word, String roles, String kind, String nodes) {
    ScriptedRun run = onGroups(word + " 1 1 roles=" + roles);
    PlannedFault fault = Objects.requireNonNull(run.plan()).getFirst();
    assertThat(run.spec().faults()).containsExactly(kind);
    assertThat(String.join("+", fault.texts(PlanCodec.ROLES))).isEqualTo(nodes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zk:kill 1 1",
        "kill 1 1 serve=zk:f1",
        "kill 1 1 roles=etcd:f2",
        "etcd:kill 1 1 roles=leader"
      })
  void aGroupOrNodeThatDoesNotFitIsRefused(String text) {
    assertThatThrownBy(() -> onGroups(text)).isInstanceOf(UsageException.class);
  }

  @Test
  void onlyVirtualTimeGetsTheTimingOfASchedule() {
    FaultSchedule schedule = FaultSchedule.parse("s", "syncMicros=500-4000\nkeys=2");
    NodeGroups nodes = new NodeGroups("", RunRequest.DEFAULTS.nodeNames(), Map.of());
    assertThat(
            schedule.on(RunRequest.DEFAULTS.withCluster("virtual"), nodes).spec().variety().text())
        .isEqualTo("syncMicros=500-4000, keys=2");
    assertThat(schedule.notices("virtual", nodes, List.of(), List.of())).isEmpty();
    assertThat(schedule.on(RunRequest.DEFAULTS, nodes).spec().variety().text()).isEqualTo("keys=2");
    assertThat(schedule.notices("process", nodes, List.of(), List.of()))
        .singleElement()
        .asString()
        .contains("syncMicros=500-4000")
        .doesNotContain("keys");
    assertThatThrownBy(() -> FaultSchedule.parse("s", "keys=1\nlatencyMicros=9-1"))
        .hasMessage("s, line 2: latencyMicros must be LEAST-MOST, within 60-100000, not '9-1'");
  }

  @Test
  void aScheduleBecomesAStepwisePlanWithTheFiguresThatItsFaultsNeed() {
    String text =
        "# comment\nrate = 20\n\nclock-jump 700 100 roles=leader\nkill 100 500 roles=f1+n3 # why\n";
    FaultSchedule schedule = FaultSchedule.parse("s", text);
    ScriptedRun run =
        schedule.on(RunRequest.DEFAULTS, NodeGroups.of(RunRequest.DEFAULTS.nodeNames()));
    List<PlannedFault> plan = Objects.requireNonNull(run.plan());
    assertThat(schedule.get("rate")).contains("20");
    assertThat(Plan.of(plan).isSchedule()).isTrue();
    assertThat(plan).extracting(PlannedFault::kind).containsExactly("kill", "clock-jump");
    assertThat(plan.getFirst().texts(PlanCodec.ROLES)).containsExactly("f1", "n3");
    assertThat(plan.getLast().parameters()).containsKey("offsetMillis").doesNotContainKey("size");
    assertThat(run.spec().timeLimitMillis()).isEqualTo(1_300);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kil 1 1 | unknown fault
          kill 1 | KIND START_MS DURATION_MS
          kill 1 0 | at least 1 ms
          kill -1 1 | whole milliseconds
          kill 1 1 role=f1 | roles
          kill 1 1 roles=boss | is not a valid value for roles
          kill 1 1 at=write:x | at= (a disk call) works only with the faults disk-slow
          kill 1 1 when=role:leader | when= needs roles=
          kill 1 1 waitMillis=30000 | at most 20000
          kill 1 1 withNext=true+true | takes one value
          disk-slow 1 1 at=read:x | is not a valid value for at
          disk-slow 1 1 after=write:x | after= needs at=
          kill 1 1 zeros=true | zeros= works only with power-loss
          power-loss 1 1 zeros=true loseAll=true | zeros= works only with power-loss
          delay 1 1 delayMillis=long | is not a valid value for delayMillis
          kill 1 1 roles=f1 roles=f2 | roles is given twice
          kill 1 1 roles=+ | roles has no value
          delay 1 1 delayMillis=-5 | is not a valid value for delayMillis
          loss 1 1 lossPercent=101 | is not a valid value for lossPercent
          bit-flip 1 1 bit=8 | is not a valid value for bit
          power–loss 1 1 | column 6 has the character U+2013, EN DASH
          nodes=0 | is not a valid value for nodes
          rate=2 | given twice
          speed=3 | unknown key
          """)
  void aMistakeIsReportedWithItsLine(String line, String message) {
    assertThatThrownBy(() -> FaultSchedule.parse("my.schedule", "rate=1\n" + line))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith("my.schedule, line 2: ")
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill 1 1 roles=f3",
        "kill 1 1 rejoin=n4",
        "duringStart=true\nkill 1 1 roles=leader"
      })
  void aNodeThatDoesNotExistIsRefusedBeforeTheRun(String text) {
    assertThatThrownBy(() ->
            FaultSchedule.parse("s", text)
                .on(RunRequest.DEFAULTS, NodeGroups.of(RunRequest.DEFAULTS.nodeNames())))
        .isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void theEncodingAndTheKindOfSpacesDoNotMatter(Charset charset, @TempDir Path folder)
      throws IOException {
    String clean = "millis=900\nkill 100 500 roles=f1\n";
    String saved =
        Character.toString(0xfeff) + clean.replace(' ', (char) 0xa0).replace("\n", "\r\n");
    Path file = Files.write(folder.resolve("s"), saved.getBytes(charset));
    assertThat(
            FaultSchedule.read(file)
                .on(RunRequest.DEFAULTS, NodeGroups.of(RunRequest.DEFAULTS.nodeNames())))
        .isEqualTo(
            FaultSchedule.parse("s", clean)
                .on(RunRequest.DEFAULTS, NodeGroups.of(RunRequest.DEFAULTS.nodeNames())));
  }

  @Test
  void anotherEncodingIsRefusedWithItsLine(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("s"), "rate=5\r\n# café", ISO_8859_1);
    assertThatThrownBy(() -> FaultSchedule.read(file))
        .hasMessageEndingWith(
            file + ": line 2: the text is not valid UTF-8; save the file as UTF-8");
  }

  @Test
  void aParameterMayBeRepeatedWithTheSameValue() {
    assertThat(FaultSchedule.parse("s", "kill 1 1 roles=f1 roles=f1").kinds())
        .containsExactly("kill");
  }

  @ParameterizedTest
  @CsvSource({
    "kill 1 1 roles=f1 stretch=0, valid value for stretch",
    "kill 1 1 roles=f1 stretch=1 await=soon, valid value for await",
    "kill 1 1 roles=f1 stretch=1 until=leader+writes, valid value for until",
    "kill 1 1 roles=f1 await=leader, needs stretch=",
    "kill 1 1 stretch=1, needs roles=",
    "kill 1 1 roles=etcd:f1 stretch=1, main group",
    "kill 1 1 roles=f1 stretch=1 serve=f2, cannot be combined",
    "kill 1 1 roles=f1 stretch=1 hold=true, only with partitions",
    "partition 1 1 roles=f1 stretch=1 overtake=true, needs hold=true",
    "partition 1 1 roles=f1 stretch=1 peers=n4, only 3 nodes",
    "kill 1 1 roles=f1 stretch=1; kill 5 1, all must have it",
    "kill 1 1 roles=n1 stretch=1; duringStart=true, must not be set"
  })
  void aMalformedStretchIsRefused(String lines, String message) {
    assertThatThrownBy(() -> onGroups(lines.replace(';', '\n')))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aScheduleOmitsFeaturesAndTunesOnlySettingsThatTheSystemVariesAndTheUserLeftOpen(
      @TempDir Path folder) throws IOException {
    String yaml =
        """
        name: a
        port: 1
        command: b
        client: {program: c}
        settings: {snap: 99, jars: here}
        vary: {snap: [5, 10]}
        """;
    Path file = Files.writeString(folder.resolve("assay.yaml"), yaml);
    String text = "without=slow-readers\ntuning=snap:10,jars:elsewhere\nkill 100 100";
    NodeGroups nodes = new NodeGroups("", RunRequest.DEFAULTS.nodeNames(), Map.of());
    FaultSchedule schedule = FaultSchedule.parse("s", text);
    RunSpec spec =
        RunRequest.DEFAULTS
            .withSystem("a")
            .withCluster("namespace")
            .withOwn(RunSpec.Own.NONE.withFile(file.toString()))
            .withWorkload("revisions");
    TestDefinition test = TestSetup.define(schedule.on(spec, nodes));
    RunSpec chosen = spec.withSettings(Map.of("snap", "7"));

    assertThat(test.spec().settings()).isEqualTo(Map.of("snap", "10"));
    assertThat(((BuiltInWorkload) test.workload()).features())
        .contains("old-reads")
        .doesNotContain("slow-readers");
    assertThat(TestSetup.define(schedule.on(chosen, nodes)).spec().settings())
        .isEqualTo(chosen.settings());
    assertThatThrownBy(() -> FaultSchedule.parse("s", "tuning=program:/bin/sh"))
        .hasMessage("s, line 1: tuning must be NAME:VALUE,NAME:VALUE, not 'program:/bin/sh'");
  }

  @Test
  void theCommentNeedsSelectsOnlyVirtualTimeAndASeed() {
    assertThat(FaultSchedule.parse("s", ScheduleNeeds.line(-7) + "rate=1").needs())
        .isEqualTo(new ScheduleNeeds(true, -7L));
    assertThat(FaultSchedule.parse("s", "#Needs --seed=3\r\nrate=1").needs())
        .isEqualTo(new ScheduleNeeds(false, 3L));
    assertThat(FaultSchedule.parse("s", "# Needs three nodes --nodes 3\nrate=1").needs())
        .isEqualTo(ScheduleNeeds.NONE);
    for (String wrong :
        List.of("--out /x", "--seed", "--cluster docker", "--seed 9999999999999999999")) {
      assertThatThrownBy(() -> FaultSchedule.parse("s", "rate=1\n# Needs " + wrong))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("s, line 2: ");
    }
  }
}
