package dev.assay.systems.etcd;

import dev.assay.core.spi.Coordination.Reply;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.common.exception.EtcdExceptionFactory;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the etcd client's exceptions and the gRPC ones that it passes on, wrapped or not. When
 * in doubt, the outcome is unknown: a member that runs out of space, for example, applies the
 * change and then reports that there was no space.
 */
final class ErrorMeanings {
  /** Codes with which etcd rejects a request before executing it. */
  private static final Set<ErrorCode> REFUSALS =
      Set.of(
          ErrorCode.INVALID_ARGUMENT,
          ErrorCode.NOT_FOUND,
          ErrorCode.FAILED_PRECONDITION,
          ErrorCode.OUT_OF_RANGE,
          ErrorCode.PERMISSION_DENIED,
          ErrorCode.UNAUTHENTICATED);

  /** Messages of such rejections whose codes are ambiguous. */
  private static final Set<String> REFUSING_WORDS =
      Set.of(
          "etcdserver: too many requests",
          "etcdserver: not capable",
          "etcdserver: rpc not supported for learner");

  private static final String ETCD = "etcdserver: ";

  private ErrorMeanings() {}

  static Reply of(Throwable error) {
    EtcdException known = known(error);
    String said = Objects.requireNonNullElse(known.getMessage(), String.valueOf(error));
    boolean refused =
        said.startsWith(ETCD)
            && (REFUSALS.contains(known.getErrorCode()) || REFUSING_WORDS.contains(said));
    return refused
        ? new Reply.NotDone(said)
        : new Reply.Unknown(known.getErrorCode() + ": " + said);
  }

  /** Whether the lease, and so the session, has expired. */
  static boolean leaseGone(Throwable error) {
    EtcdException known = known(error);
    return known.getErrorCode() == ErrorCode.NOT_FOUND
        && String.valueOf(known.getMessage()).contains("lease not found");
  }

  /** The client's exception among the causes, or else its conversion of the error. */
  private static EtcdException known(Throwable error) {
    for (@Nullable Throwable each = error; each != null; each = each.getCause()) {
      if (each instanceof EtcdException known) {
        return known;
      }
    }
    return EtcdExceptionFactory.toEtcdException(error);
  }
}
