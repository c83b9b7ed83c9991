package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.RefusedName;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.define.RunRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleNoticesTest {
  private static final NodeGroups NODES = new NodeGroups("", List.of("n1", "n2", "n3"), Map.of());

  private static final String MISTAKES =
      """
      tuning=evrey:3 | did you mean every?
      tuning=every:3,every:5 | names every twice
      without=old-raeds | did you mean old-reads?
      without=old-reads,old-reads | names old-reads twice
      duringStart=true | no effect without faults
      kill 1 1 roles=n1 roles=n1 | roles= is given twice
      kill 1 1 linger=true | linger= belongs to membership, not to kill
      kill 1 1 keep=false | keep= belongs to membership
      kill 1 1 stretch=1 roles=n1 duringJoin=true | duringJoin= belongs to membership
      kill 1 1 stretch=1 roles=n1 duringLeave=true | duringLeave= belongs to membership
      kill 1 1 sudden=true | sudden= belongs to power-loss
      pause 1 1 loseAll=true | loseAll= belongs to power-loss
      pause 1 1 zeros=false | zeros= belongs to power-loss
      kill 1 1 restart=false | restart= belongs to disk-error
      kill 1 1 named=log | named= belongs to bit-flip and truncate
      kill 1 1 flapMillis=100 | flapMillis= belongs to partition
      kill 1 1 waitMillis=5 | waitMillis= belongs to at=
      power-loss 1 1 sudden=true waitMillis=5 | waits for nothing
      power-loss 1 1 sudden=true loseAll=false | loseAll=false has no effect
      membership 1 1 linger=true keep=true | keep=true applies
      disk-error 1 1 at=sync:log failing=write-back | failing= has no effect
      disk-slow 1 1 at=sync:log syncMillis=5 | syncMillis= has no effect
      kill 1 1 roles=n1 when=role:leadr | did you mean leader?
      kill 1 1 roles=n1+n1 | roles= names n1 twice
      kill 1 1 rejoin=all+n1 | rejoin= names other nodes beside all
      kill 1 1 roles=f1 serve=f1+f2 | a node that this fault stops
      reset 1 1 stretch=1 roles=f1 peers=f1 | names a node of roles=
      kill-leader 1 1 roles=f1 | whatever roles= names
      kill-all 1 1 roles=f1 | hits all nodes
      action-compact 1 1 roles=n1+n2 | only the first
      kill 1 1 stretch=1 roles=member | member in roles= refers to an earlier membership
      kill 1 1 stretch=1 roles=member;membership 5 1 stretch=1 roles=f1 | earlier membership
      kill 1 1 stretch=1 roles=actor until=watch:1 | earlier watch or disk or rename
      kill 1 1 stretch=1 roles=f1 await=hit+watch:1 | hit in await=
      kill 1 1 stretch=1 roles=f1 until=changed | changed in until=
      kill 1 1 stretch=1 roles=f1 until=acted | earlier action
      kill 1 1 stretch=1 roles=f1 until=reconnect | earlier dead-connection
      kill 1 1 stretch=1 roles=f1 until=answers | earlier patient
      """;

  /** Semicolons separate the lines, which follow a comment. */
  private static List<String> notices(String lines) {
    FaultSchedule schedule = FaultSchedule.parse("s", "# first\n" + lines.replace(';', '\n'));
    var _ = schedule.on(RunRequest.DEFAULTS, NODES);
    return schedule.notices("virtual", NODES, List.of("old-reads"), List.of("every"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = MISTAKES)
  void aMistakeThatAReleaseAcceptedGetsOneNoticeWithItsLine(String lines, String notice) {
    assertThat(notices(lines))
        .singleElement()
        .asString()
        .startsWith("s, line 2: ")
        .contains(notice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tuning=every:3;without=old-reads",
        "kill 1 1 roles=f1 rejoin=f1 waitMillis=5",
        "kill-all 1 1 roles=leader+f1+f2",
        "kill 5 1 stretch=1 roles=member await=changed;membership 1 9 stretch=1 roles=f1 peers=f1",
        "kill 1 1 stretch=1 roles=actor await=disk:2+hit"
      })
  void aParameterInItsPlaceGetsNone(String lines) {
    assertThat(notices(lines)).isEmpty();
  }

  @Test
  void theNoticesAreBounded() {
    assertThat(notices("kill 1 1 sudden=true;".repeat(30)))
        .hasSize(21)
        .endsWith("s has 10 more such mistakes");
  }

  @Test
  void aNodeThatTheClusterLacksIsRefusedWithItsLine() {
    assertThatThrownBy(() -> notices("kill 9 1 roles=n1;kill 1 1 roles=n7"))
        .hasMessageStartingWith("s, line 3: the schedule names the node n7");
  }

  @ParameterizedTest
  @CsvSource({
    "regster, 's, line 1: '",
    "action-compcat, 's, line 3: '",
    "zk:pause, 's, line 4: '",
    "another, ''"
  })
  void aRefusalByTheSystemGetsTheLineThatItIsAbout(String name, String place) {
    FaultSchedule schedule =
        FaultSchedule.parse("s", "workload=regster\nkill 1 1\naction-compcat 1 1\nzk:pause 1 1");
    assertThat(schedule.located(new UsageException(new RefusedName(name, "no"))))
        .hasMessage(place + "no");
  }

  @Test
  void whatReferredToARemovedFaultIsReplacedOrDropped() {
    List<PlannedFault> left =
        Stream.of("kill 1 1 stretch=1 roles=member await=changed+leader until=acted")
            .map(FaultLine::parse)
            .toList();
    assertThat(LooseEnds.tied(left, 3).stream().map(FaultLine::text))
        .containsExactly("kill 1 1 await=leader roles=f2 stretch=1");
  }
}
