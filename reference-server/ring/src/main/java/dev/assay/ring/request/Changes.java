package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes that an ensemble carries out together or not at all. */
public final class Changes {
  private static final int END = -1;

  private final ByteWriter parts = new ByteWriter();
  private int count;

  /** Nothing is done unless the ensemble follows this version of the view. */
  public static Changes within(long version) {
    Changes changes = new Changes();
    changes.part(Operation.CHECK, RingNodes.fence(version)).int32(-1);
    return changes;
  }

  /** What a new session at an ensemble does first: it says which client's session it is part of. */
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

  /** Creates an empty node that everybody may do everything with. */
  public void create(String path) {
    create(path, null, CreateMode.PERSISTENT);
  }

  /** Replaces the data, if they have this version. */
  public void setData(String path, byte[] data, int version) {
    part(Operation.SET_DATA, path).bytes(data).int32(version);
  }

  public void delete(String path) {
    part(Operation.DELETE, path).int32(-1);
  }

  /** How many there are, and how much memory they take. */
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

  /** The request with one more part, which always fails: it changes nothing. Call it once. */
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

  /**
   * What became of them.
   *
   * @param part the one that failed, from 0; -1 for none, or for all
   * @param error its error, or 0
   */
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
