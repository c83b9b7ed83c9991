package dev.assay.ring.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.CheckResult;
import org.apache.zookeeper.OpResult.CreateResult;
import org.apache.zookeeper.OpResult.DeleteResult;
import org.apache.zookeeper.OpResult.ErrorResult;
import org.apache.zookeeper.OpResult.SetDataResult;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetDataResponse;
import org.junit.jupiter.api.Test;

/** Writes with a fence, read and answered by ZooKeeper's own classes. */
final class FenceTest {
  private static final int NO_NODE = -101;
  private static final int BAD_VERSION = -103;
  private static final int AFTER = -2;

  private static List<Op> parts(Asked asked) throws IOException {
    byte[] frame = Fence.around(asked, RingNodes.fence(5));
    assertThat(Arrays.copyOf(frame, 8)).containsExactly(0, 0, 0, Records.XID, 0, 0, 0, 14);
    ByteArrayInputStream in = new ByteArrayInputStream(frame, 8, frame.length - 8);
    MultiOperationRecord multi = new MultiOperationRecord();
    multi.deserialize(BinaryInputArchive.getArchive(in), "test");
    assertThat(in.available()).isZero();
    List<Op> all = new ArrayList<>();
    multi.forEach(all::add);
    assertThat(all.getFirst()).isEqualTo(Op.check("/zookeeper/ring/fence-5", -1));
    return all.subList(1, all.size());
  }

  private static byte[] answer(OpResult... results) {
    MultiResponse all = new MultiResponse();
    List.of(results).forEach(all::add);
    return Records.reply(0, all);
  }

  @Test
  void aFencedWriteIsCheckedAndGetsItsNormalReply() throws IOException {
    Asked create = Records.create("/a", 1);
    assertThat(parts(create)).hasSize(1).allMatch(op -> op.getPath().equals("/a"));
    byte[] created = answer(new CheckResult(), new CreateResult("/a"));
    byte[] answer = Fence.without(create, created).orElseThrow();
    assertThat(Records.body(answer, new CreateResponse()).getPath()).isEqualTo("/a");

    Asked set = Records.asked(Operation.SET_DATA, new SetDataRequest("/a", new byte[3], 4));
    assertThat(parts(set)).containsExactly(Op.setData("/a", new byte[3], 4));
    byte[] done = answer(new CheckResult(), new SetDataResult(Records.stat(0, 0, 0)));
    assertThat(Records.body(Fence.without(set, done).orElseThrow(), new SetDataResponse()))
        .isEqualTo(new SetDataResponse(Records.stat(0, 0, 0)));

    Asked delete = Records.asked(Operation.DELETE, new DeleteRequest("/a", 4));
    assertThat(parts(delete)).containsExactly(Op.delete("/a", 4));
    byte[] deleted = answer(new CheckResult(), new DeleteResult());
    assertThat(Fence.without(delete, deleted)).hasValue(Records.reply(0));
  }

  @Test
  void aFailedWriteReturnsItsError() {
    Asked delete = Records.asked(Operation.DELETE, new DeleteRequest("/a", 4));
    byte[] failed = answer(new ErrorResult(0), new ErrorResult(BAD_VERSION));
    assertThat(Fence.without(delete, failed)).hasValue(Records.reply(BAD_VERSION));
    byte[] whole = Records.reply(-112);
    assertThat(Fence.without(delete, whole)).hasValue(whole);
  }

  @Test
  void anOldViewIsRejected() {
    Asked delete = Records.asked(Operation.DELETE, new DeleteRequest("/a", 4));
    byte[] turnedAway = answer(new ErrorResult(NO_NODE), new ErrorResult(AFTER));
    assertThat(Fence.without(delete, turnedAway)).isEmpty();
    Asked multi = Records.multi(Op.delete("/a", 1), Op.delete("/a/b", 1));
    byte[] both = answer(new ErrorResult(NO_NODE), new ErrorResult(AFTER), new ErrorResult(AFTER));
    assertThat(Fence.without(multi, both)).isEmpty();
  }

  @Test
  void aMultiKeepsItsParts() throws IOException {
    Asked multi = Records.multi(Op.delete("/a", 1), Op.check("/a/b", 2));
    assertThat(parts(multi)).containsExactly(Op.delete("/a", 1), Op.check("/a/b", 2));
    byte[] done = answer(new CheckResult(), new DeleteResult(), new CheckResult());
    assertThat(Fence.without(multi, done)).hasValue(answer(new DeleteResult(), new CheckResult()));
    byte[] failed = answer(new ErrorResult(0), new ErrorResult(0), new ErrorResult(NO_NODE));
    assertThat(Fence.without(multi, failed))
        .hasValue(answer(new ErrorResult(0), new ErrorResult(NO_NODE)));
  }

  @Test
  void aReadPassesAsItIs() {
    Asked read = Records.asked(Operation.GET_DATA, new GetDataRequest("/a", true));
    assertThat(Fence.around(read, RingNodes.fence(5))).isSameAs(read.frame());
    byte[] answer = Records.reply(0, new SetDataResponse(Records.stat(0, 0, 0)));
    assertThat(Fence.without(read, answer)).hasValue(answer);
  }
}
