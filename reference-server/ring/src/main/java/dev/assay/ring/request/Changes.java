package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a multi: changes that an ensemble applies atomically. */
public final class Changes {
  private static final int END = -1;

  private final ByteWriter parts = new ByteWriter();
  private int count;

  /** A multi that fails unless the ensemble has the fence of this view version. */
  public static Changes within(long version) {
    Changes changes = new Changes();
    changes.part(Operation.CHECK, RingNodes.fence(version)).int32(-1);
    return changes;
  }

  /** A new backing session's first request: it records the client session that it belongs to. */
  public static Changes naming(long client, long session) {
    Changes changes = new Changes();
    byte[] name = Long.toHexString(client).getBytes(StandardCharsets.US_ASCII);
    for (String path : List.of(RingNodes.owner(session), RingNodes.part(client, session))) {
      changes.create(path, name, CreateMode.EPHEMERAL);
    }
    return changes;
  }

  private void create(String path, byte @Nullable [] data, CreateMode mode) {
    var _ = OwnRequests.open(part(Operation.CREATE, path).nullable(data), mode);
  }

  /** Creates a node with the stat that it has in another ensemble. */
  public void importNode(String path, Znode node) {
    node.write(part(Operation.IMPORT, path));
  }

  /** Makes all later zxids of the ensemble higher than this one. */
  public void raiseZxids(long zxid) {
    importNode("/", new Znode(null, Acl.OPEN, 0, zxid, zxid, zxid, 0, 0, 0, 0, 0, 0));
  }

  /** Creates an empty node with the open ACL. */
  public void create(String path) {
    create(path, null, CreateMode.PERSISTENT);
  }

  public void setData(String path, byte[] data, int version) {
    part(Operation.SET_DATA, path).bytes(data).int32(version);
  }

  public void delete(String path) {
    part(Operation.DELETE, path).int32(-1);
  }

  /** Whether both the number of parts and their size are below these limits. */
  public boolean fewerThan(int most, int mostBytes) {
    return count < most && parts.size() < mostBytes;
  }

  ByteWriter part(Operation operation, String path) {
    count++;
    return Frames.multiHeader(parts, operation.number(), false).string(path);
  }

  static ByteWriter failingCheck(ByteWriter out) {
    return Frames.multiHeader(out, Operation.CHECK.number(), false).string("").int32(-1);
  }

  /** The request plus a part that always fails, so that it changes nothing. Call it once. */
  public byte[] dryRun() {
    var _ = failingCheck(parts);
    return frame();
  }

  /** The index that the next part gets. */
  public int count() {
    return count;
  }

  public byte[] frame() {
    byte[] head = new ByteWriter().int32(0).int32(Operation.MULTI.number()).toBytes();
    byte[] all = parts.toBytes();
    return Frames.joined(head, all, 0, all.length, Frames.MULTI_END);
  }

  /** The zero-based part that failed (-1 for none or the whole), and its error or 0. */
  public record Outcome(int part, int error) {
    public static Outcome of(OwnRequests.Answer answer) {
      if (answer.error() != 0) {
        return new Outcome(-1, answer.error());
      }
      ByteReader in = answer.body();
      for (int part = 0; in.int32() == END && in.int8() == 0; part++) {
        in.int32();
        int error = in.int32();
        if (error != 0) {
          return new Outcome(part, error);
        }
      }
      return new Outcome(-1, 0);
    }
  }
}
