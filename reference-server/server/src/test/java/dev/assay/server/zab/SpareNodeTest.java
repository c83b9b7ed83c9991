package dev.assay.server.zab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.log.Zxid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node delays its writes only while other nodes form the quorum. */
final class SpareNodeTest {
  private final ScriptedNode node = ScriptedNode.fresh();
  private final long link = node.follow();

  @BeforeEach
  void serve() {
    node.serve(link, 1);
  }

  private void propose(int counter, int bytes) {
    node.receives(link, new Message.Proposal(Zxid.of(1, counter), new byte[bytes]));
  }

  private void commitWithoutThisNode() {
    propose(1, 1);
    node.receives(link, new Message.Commit(Zxid.of(1, 1)));
    node.env.completeSyncs();
  }

  @Test
  void aNodeInTheQuorumWritesAtOnce() {
    for (int counter = 1; counter <= 5; counter++) {
      propose(counter, 1);
      node.env.completeSyncs();
      node.receives(link, new Message.Commit(Zxid.of(1, counter)));
    }
    assertThat(node.delivered).hasSize(5);
    assertThat(node.env.lingers).isZero();
  }

  @Test
  void aSpareNodeDelaysItsWriteAndStillSyncsBeforeItAcknowledges() {
    commitWithoutThisNode();
    propose(2, 1);
    assertThat(node.env.lingers).isOne();
    Message ack = new Message.Ack(Zxid.of(1, 2));
    assertThat(node.env.sentOn(link)).doesNotContain(ack);
    node.env.completeSyncs();
    assertThat(node.env.sentOn(link)).contains(ack);
  }

  @Test
  void theDelaysEndOnceACommitHasWaitedForThisNode() {
    commitWithoutThisNode();
    propose(2, 1);
    node.env.completeSyncs();
    propose(3, 1);
    assertThat(node.env.lingers).isOne();
  }

  @Test
  void aLargeBatchIsNotDelayed() {
    commitWithoutThisNode();
    propose(2, 64 << 10);
    assertThat(node.env.pendingSyncs()).isPositive();
    assertThat(node.env.lingers).isZero();
  }
}
