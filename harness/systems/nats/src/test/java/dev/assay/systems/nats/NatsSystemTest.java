package dev.assay.systems.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.Violation;
import dev.assay.plugin.NotDoneException;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.KeyValue;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.NatsMessage;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class NatsSystemTest {
  private static final Map<String, String> ALWAYS = Map.of("jetstream.sync_interval", "always");

  @ParameterizedTest
  @CsvSource({
    "2.9.10,true",
    "2.9.20,true",
    "2.8.4,true",
    "image nats,true",
    "2.9.21,false",
    "2.10.1,false",
    "2.12.2,false"
  })
  void theKnownRevisionIssueIsReportedForAffectedVersions(String version, boolean has) {
    assertThat(cause("counter", version, "kill", Map.of()).contains("4320")).isEqualTo(has);
  }

  @ParameterizedTest
  @CsvSource({
    "2.9.10,partition-one,true",
    "2.10.22,partition-leader,true",
    "2.10.23,partition-one,false",
    "2.11.0,partition-one,false",
    "2.9.10,kill,false"
  })
  void divergedReplicasExplainALossAfterAPartitionOfAnOldVersion(
      String version, String fault, boolean explains) {
    assertThat(cause("durable", version, fault, Map.of()).contains("5957")).isEqualTo(explains);
  }

  @Test
  void unsyncedWritesExplainALossOnlyAfterAPowerLossWithoutSyncAlways() {
    assertThat(cause("durable", "2.10.1", "power-loss", Map.of())).contains("power loss");
    assertThat(cause("durable", "2.10.1", "kill", Map.of())).isEmpty();
    assertThat(cause("durable", "2.10.1", "power-loss", ALWAYS)).isEmpty();
  }

  @Test
  void diskErrorsArePossibleWhenEveryWriteIsSynced() {
    assertThat(new NatsSystem().define(Map.of()).server().unsupportedActions())
        .containsKey(ActionKind.DISK_ERROR);
    assertThat(new NatsSystem().define(ALWAYS).server().unsupportedActions())
        .doesNotContainKey(ActionKind.DISK_ERROR);
  }

  private static String cause(
      String name, String version, String fault, Map<String, String> settings) {
    Guarantee broken = Guarantee.invalid(name, "", "", List.of(), List.of());
    return new NatsSystem()
        .knownCause(
            new Violation(
                broken, version, settings, 3, Set.of(fault), true, List.of(), _ -> false));
  }

  @ParameterizedTest
  @CsvSource({"10071,true", "10164,true", "10077,false"})
  void aConflictingUpdateFailsAndAnotherErrorIsUnknown(int code, boolean fails) {
    KeyValue bucket =
        (KeyValue)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KeyValue.class, JetStreamManagement.class},
                (_, method, _) -> {
                  if (method.getName().equals("get")) {
                    return null;
                  }
                  int error = method.getName().equals("update") ? code : BucketCalls.NO_MESSAGE;
                  String answer = "{\"error\":{\"code\":400,\"err_code\":" + error + "}}";
                  new PublishAck(NatsMessage.builder().subject("s").data(answer).build());
                  throw new AssertionError("jnats accepted " + answer);
                });
    var library = new BucketCalls.OfLibrary(bucket, (JetStreamManagement) bucket);
    assertThatThrownBy(() -> BucketCalls.update(library, "k", old -> old))
        .isInstanceOf(fails ? NotDoneException.class : JetStreamApiException.class);
  }

  @ParameterizedTest
  @CsvSource({"n1,{},leader", "n2,{},follower", "'',{},looking", "n1,'',looking"})
  void theLeaderOfTheStreamCounts(String leader, String replicas, String mode) {
    String answer =
        """
        {"server":{"name":"n1","cluster":"assay"},"data":{"meta_cluster":{"leader":"n1"},
        "account_details":[{"stream_detail":[{"cluster":{"leader":"%s","replicas":[%s]}}]}]}}
        """
            .formatted(leader, replicas);
    assertThat(ServerStatus.of(JsonMapper.shared().readTree(answer)).mode()).isEqualTo(mode);
  }

  @Test
  void messageBlocksAndSnapshotsMayBeDamagedButNotTheRaftLog() {
    String block = "jetstream/APP/streams/assay/msgs/1.blk";
    String snapshot = "jetstream/SYS/_js_/_meta_/snapshots/snap.1.4";
    String log = "jetstream/SYS/_js_/S-R3F-a/msgs/1.blk";

    assertThat(NatsSystem.checkedFiles(List.of(log, snapshot, block)).replicated())
        .containsExactly(block, snapshot);
  }
}
