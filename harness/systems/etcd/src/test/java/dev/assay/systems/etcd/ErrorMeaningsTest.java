package dev.assay.systems.etcd;

import static io.etcd.jetcd.common.exception.EtcdExceptionFactory.newEtcdException;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.Coordination.Reply;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** What the client's exceptions say, however they are wrapped. */
final class ErrorMeaningsTest {
  private static final String LEASE = "etcdserver: requested lease not found";

  /** The same refusal as each of the ways in which it arrives. */
  private static List<Throwable> arriving(Status status) {
    Throwable bare = status.asRuntimeException();
    return List.of(
        bare,
        status.asException(),
        new ExecutionException(bare),
        new ExecutionException(new CompletionException(bare)),
        new ExecutionException(
            newEtcdException(
                ErrorCode.valueOf(status.getCode().name()),
                String.valueOf(status.getDescription()))));
  }

  private static void expect(Class<? extends Reply> reply, Status status) {
    for (Throwable error : arriving(status)) {
      assertThat(ErrorMeanings.of(error)).as("%s", error).isInstanceOf(reply);
    }
  }

  @Test
  void aRefusalBeforeAnyChangeIsADefiniteFailure() {
    expect(Reply.NotDone.class, Status.NOT_FOUND.withDescription(LEASE));
    expect(
        Reply.NotDone.class,
        Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large"));
    expect(
        Reply.NotDone.class,
        Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests"));
    expect(
        Reply.NotDone.class,
        Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied"));
    expect(
        Reply.NotDone.class,
        Status.UNAVAILABLE.withDescription("etcdserver: rpc not supported for learner"));
  }

  @Test
  void allOtherErrorsAreIndeterminate() {
    expect(
        Reply.Unknown.class,
        Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: mvcc: database space exceeded"));
    expect(
        Reply.Unknown.class, Status.UNAVAILABLE.withDescription("etcdserver: request timed out"));
    expect(Reply.Unknown.class, Status.UNAVAILABLE.withDescription("io exception"));
    expect(Reply.Unknown.class, Status.INVALID_ARGUMENT.withDescription("not a word of etcd's"));
    expect(Reply.Unknown.class, Status.CANCELLED);
    assertThat(ErrorMeanings.of(new ExecutionException(new CancellationException())))
        .isInstanceOf(Reply.Unknown.class);
  }

  @Test
  void aLeaseIsGoneWhenEtcdReportsItMissing() {
    assertThat(arriving(Status.NOT_FOUND.withDescription(LEASE)))
        .allMatch(ErrorMeanings::leaseGone);
    assertThat(arriving(Status.NOT_FOUND.withDescription("etcdserver: member not found")))
        .noneMatch(ErrorMeanings::leaseGone);
    assertThat(arriving(Status.UNAVAILABLE.withDescription(LEASE)))
        .noneMatch(ErrorMeanings::leaseGone);
  }
}
