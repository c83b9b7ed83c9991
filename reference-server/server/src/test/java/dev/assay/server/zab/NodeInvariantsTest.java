package dev.assay.server.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.log.Storage;
import dev.assay.server.log.Zxid;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** A node stops before it violates an invariant of its log, unless it has a seeded bug. */
class NodeInvariantsTest {
  private static final long LAST = Zxid.of(2, 2);

  private final ScriptedNode node = following();
  private final Storage storage = node.zab.storage();

  private static ScriptedNode following(SeededBug... bugs) {
    ScriptedNode node = ScriptedNode.fresh(bugs);
    node.serve(node.follow(), 2, Zxid.of(2, 1), LAST);
    return node;
  }

  private static void assertViolation(Runnable step, String message) {
    assertThatIllegalStateException()
        .isThrownBy(step::run)
        .withMessage("invariant violated: " + message);
  }

  @Test
  void epochsAndPromisesNeverGoBack() {
    assertViolation(() -> storage.acceptEpoch(1), "promise for epoch 1 after 2");
    assertViolation(() -> storage.enterEpoch(1), "entering epoch 1 after 2");
  }

  @Test
  void aNodeServesOnlyInAnEpochThatItHasPromisedAndEntered() {
    assertViolation(() -> storage.enterEpoch(3), "entering epoch 3, but promised 2");
    assertViolation(() -> node.zab.activate(false, 3), "serving in epoch 3, but entered 2");
  }

  @Test
  void noCommitOrSnapshotPassesTheEndOfTheLog() {
    assertViolation(
        () -> node.zab.commitThrough(LAST + 1),
        "commit of 0x200000003, but the log ends at 0x200000002");
    assertViolation(
        () -> storage.snapshot(LAST + 1, Collections.emptyIterator()),
        "snapshot at 0x200000003, but the log ends at 0x200000002");
  }

  @Test
  void aNodeWithASeededBugGoesOn() {
    Storage faulty = following(SeededBug.SYNC_SKIPPED).zab.storage();
    faulty.acceptEpoch(1);
    assertThat(faulty.acceptedEpoch()).isEqualTo(1);
  }
}
