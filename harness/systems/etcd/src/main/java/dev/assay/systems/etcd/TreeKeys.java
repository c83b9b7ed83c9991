package dev.assay.systems.etcd;

import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Stat;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps znodes to etcd keys: names, conditions and stats. */
final class TreeKeys {

  private TreeKeys() {}

  static ByteSequence key(String path) {
    return ByteSequence.from(path, StandardCharsets.UTF_8);
  }

  /**
   * The key of the counter shared by a node's sequential children, so that the numbers alone give
   * creation order, whatever the prefix. It outlives the node, so names are never reused.
   */
  static ByteSequence counter(String parent) {
    return key(hidden(parent, "sequence"));
  }

  /**
   * A key for the client's own use. It has the folder's prefix, so the same permission covers it.
   * Its path has an empty component, so it is never a node or a node's child.
   */
  static String hidden(String folder, String name) {
    return folder + "//" + name;
  }

  /** Empty for a child of the root, which is always there. */
  static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  static Cmp absent(String path) {
    return new Cmp(key(path), Cmp.Op.EQUAL, CmpTarget.version(0));
  }

  static Cmp present(String path) {
    return new Cmp(key(path), Cmp.Op.GREATER, CmpTarget.version(0));
  }

  /** The version counts from 0, as in ZooKeeper; -1 matches any. */
  static Cmp at(String path, int version) {
    return version < 0
        ? present(path)
        : new Cmp(key(path), Cmp.Op.EQUAL, CmpTarget.version(version + 1L));
  }

  static Op get(String path) {
    return Op.get(key(path), GetOption.DEFAULT);
  }

  static Op put(ByteSequence key, byte[] data, long lease) {
    PutOption option =
        lease == 0 ? PutOption.DEFAULT : PutOption.builder().withLeaseId(lease).build();
    return Op.put(key, data.length == 0 ? ByteSequence.EMPTY : ByteSequence.from(data), option);
  }

  /** Sets an existing node's data and keeps its lease. */
  static Op change(String path, byte[] data) {
    return put(key(path), data, KeptLease.KEPT);
  }

  static Op delete(String path) {
    return Op.delete(key(path), DeleteOption.DEFAULT);
  }

  /** Reads all descendants' keys, without their data. */
  static Op below(String path) {
    ByteSequence prefix = key(path.equals("/") ? "/" : path + "/");
    return Op.get(prefix, GetOption.builder().isPrefix(true).withKeysOnly(true).build());
  }

  /** The names of the direct children among the descendants. */
  static List<String> names(String path, GetResponse below) {
    int start = path.equals("/") ? 1 : path.length() + 1;
    return below.getKvs().stream()
        .map(kv -> kv.getKey().toString(StandardCharsets.UTF_8).substring(start))
        .filter(name -> name.indexOf('/') < 0)
        .toList();
  }

  static Stat stat(KeyValue kv, int children) {
    return new Stat(
        kv.getCreateRevision(),
        kv.getModRevision(),
        kv.getCreateRevision(),
        0,
        0,
        Math.toIntExact(kv.getVersion() - 1),
        children,
        session(kv.getLease()),
        children);
  }

  /** The session id for a lease; empty for none. */
  static String session(long lease) {
    return lease == 0 ? "" : "0x" + Long.toHexString(lease);
  }

  static boolean has(GetResponse answer) {
    return !answer.getKvs().isEmpty();
  }

  static Reply refused(Refusal why) {
    return new Reply.Refused(why);
  }

  /** A reply with the stat, or {@code NO_NODE}. */
  static Reply done(@Nullable String path, GetResponse answer) {
    if (!has(answer)) {
      return refused(Refusal.NO_NODE);
    }
    KeyValue kv = answer.getKvs().getFirst();
    return new Reply.Done(path, stat(kv, 0), Long.toString(kv.getModRevision()));
  }

  static Reply data(GetResponse answer) {
    if (!has(answer)) {
      return refused(Refusal.NO_NODE);
    }
    KeyValue kv = answer.getKvs().getFirst();
    return new Reply.Data(kv.getValue().getBytes(), stat(kv, 0));
  }
}
