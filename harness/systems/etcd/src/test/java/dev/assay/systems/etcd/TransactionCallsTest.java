package dev.assay.systems.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.TxnImpl;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Transactions against a map from keys to etcd's versions, which start at 1. */
final class TransactionCallsTest {
  private final Map<String, Long> versions = new HashMap<>();
  private final WriteFence fence = new WriteFence("/a");
  private final List<TxnRequest> delayed = new ArrayList<>();
  private boolean partitioned;

  private Reply ask(Request request) throws Exception {
    KV keys =
        (KV)
            Proxy.newProxyInstance(
                KV.class.getClassLoader(),
                new Class<?>[] {KV.class},
                (_, _, _) -> TxnImpl.newTxn(this::execute, ByteSequence.EMPTY));
    SessionWatches watches = new SessionWatches("/a", _ -> {}, Runnable::run);
    return new TransactionCalls(
            MemberConnection.Keys.of(keys), new AnswerTimeout(1_000), watches, fence)
        .call(request, 7);
  }

  private CompletableFuture<TxnResponse> execute(TxnRequest request) {
    if (partitioned) {
      delayed.add(request);
      return CompletableFuture.failedFuture(new IOException("no route"));
    }
    boolean holds = request.getCompareList().stream().allMatch(this::holds);
    var response = io.etcd.jetcd.api.TxnResponse.newBuilder().setSucceeded(holds);
    for (RequestOp op : holds ? request.getSuccessList() : request.getFailureList()) {
      if (op.hasRequestPut()) {
        versions.merge(op.getRequestPut().getKey().toStringUtf8(), 1L, Long::sum);
      } else if (op.hasRequestDeleteRange()) {
        versions.remove(op.getRequestDeleteRange().getKey().toStringUtf8());
      } else {
        RangeResponse.Builder read = response.addResponsesBuilder().getResponseRangeBuilder();
        Long version = versions.get(op.getRequestRange().getKey().toStringUtf8());
        if (version != null) {
          read.addKvs(KeyValue.newBuilder().setVersion(version));
        }
      }
    }
    return CompletableFuture.completedFuture(new TxnResponse(response.build(), ByteSequence.EMPTY));
  }

  private boolean holds(Compare condition) {
    long version = versions.getOrDefault(condition.getKey().toStringUtf8(), 0L);
    return condition.getResult() == Compare.CompareResult.EQUAL
        ? version == condition.getVersion()
        : version > condition.getVersion();
  }

  private static Request.Create create(String path) {
    return new Request.Create(path, new byte[0], Mode.PERSISTENT);
  }

  private static Request multi(Request.Single... parts) {
    return new Request.Multi(List.of(parts));
  }

  @Test
  void aMultiCreatesNothingBelowAMissingParent() throws Exception {
    assertThat(ask(multi(create("/a"), create("/b/c"))))
        .isEqualTo(new Reply.Refused(Refusal.NO_NODE));
    assertThat(versions).isEmpty();
  }

  @Test
  void aMultiMayCreateTheParentFirst() throws Exception {
    assertThat(ask(multi(create("/b"), create("/b/c"))))
        .isEqualTo(new Reply.Done(null, null, null));
    assertThat(versions).containsOnlyKeys("/b", "/b/c");
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"PERSISTENT", "EPHEMERAL"})
  void aMultiDoesNotReplaceAnUnsupportedModeWithPersistent(Mode mode) throws Exception {
    assertThat(ask(multi(new Request.Create("/a", new byte[0], mode))))
        .isInstanceOf(Reply.NotDone.class);
    assertThat(versions).isEmpty();
  }

  @Test
  void aSingleChangeReturnsItsPathAndVersion() throws Exception {
    Reply.Done created = (Reply.Done) ask(create("/a"));
    assertThat(created.path()).isEqualTo("/a");
    assertThat(created.version()).isZero();
    assertThat(((Reply.Done) ask(new Request.SetData("/a", new byte[0], 0))).version())
        .isEqualTo(1);
    assertThat(ask(new Request.Delete("/a", 1))).isEqualTo(new Reply.Done("/a", null, null));
    assertThat(versions).isEmpty();
  }

  @Test
  void theFirstFalseConditionDeterminesTheError() throws Exception {
    versions.put("/a", 1L);
    Request.Single stale = new Request.Check("/a", 3);
    assertThat(ask(multi(create("/a/b"), stale, create("/a"))))
        .isEqualTo(new Reply.Refused(Refusal.BAD_VERSION));
    assertThat(ask(multi(create("/a"), stale))).isEqualTo(new Reply.Refused(Refusal.NODE_EXISTS));
    assertThat(ask(create("/b/c"))).isEqualTo(new Reply.Refused(Refusal.NO_NODE));
    assertThat(ask(new Request.Delete("/b", 0))).isEqualTo(new Reply.Refused(Refusal.NO_NODE));
    assertThat(versions).containsOnlyKeys("/a");
  }

  @Test
  void aWriteWithoutResponseHasNoEffectAfterTheNextOne() throws Exception {
    versions.put("/a", 1L);
    Request write = new Request.SetData("/a", new byte[0], -1);
    partitioned = true;
    assertThatThrownBy(() -> ask(write)).hasRootCauseMessage("no route");
    assertThatThrownBy(() -> ask(write)).hasRootCauseMessage("no route");
    partitioned = false;
    assertThat(ask(write)).isInstanceOf(Reply.Done.class);
    for (TxnRequest late : delayed) {
      var _ = execute(late);
    }
    assertThat(versions).containsEntry("/a", 2L);
    assertThat(ask(write)).isInstanceOf(Reply.Done.class);
    assertThat(versions).containsEntry("/a", 3L).containsOnlyKeys("/a", "/a//fence/0x7/0");
  }
}
