package dev.assay.systems.etcd;

import io.etcd.jetcd.op.Cmp;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's writes in order, as the workloads require. etcd may apply a write that timed out
 * at any later time. So each write requires that a key of its own is absent, and if it gets no
 * response, the client creates that key before its next write. Used by one thread.
 */
final class WriteFence {
  private final String folder;
  private long writes;
  private @Nullable String unanswered;

  /** The fence's keys are in this folder. */
  WriteFence(String folder) {
    this.folder = folder;
  }

  /** Returns the condition of the next write, once no earlier one can still take effect. */
  Cmp begin(MemberConnection.Keys keys, AnswerTimeout patience, long lease)
      throws ExecutionException, TimeoutException, InterruptedException {
    if (unanswered != null) {
      var _ =
          patience.await(
              keys.txn().Then(TreeKeys.put(TreeKeys.key(unanswered), new byte[0], 0)).commit());
    }
    unanswered = TreeKeys.hidden(folder, "fence/" + TreeKeys.session(lease) + "/" + writes++);
    return TreeKeys.absent(unanswered);
  }

  void answered() {
    unanswered = null;
  }
}
