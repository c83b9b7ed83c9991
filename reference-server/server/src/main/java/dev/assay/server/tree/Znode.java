package dev.assay.server.tree;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * A node of the tree; immutable, including its data.
 *
 * @param aversion how often its ACL was set
 * @param creations how many children were ever created: the counter of sequential names. ZooKeeper
 *     keeps it in 32 bits, where it wraps and breaks the order of locks (ZOOKEEPER-4706)
 * @param ephemeralOwner the owning session; 0 for a persistent node; or, as in ZooKeeper, {@link
 *     #CONTAINER}, or {@link #TTL} with the time in milliseconds
 * @param children the child count; their names are in the paths of the {@link Tree}
 */
public record Znode(
    byte @Nullable [] data,
    Acl acl,
    int aversion,
    long czxid,
    long mzxid,
    long pzxid,
    long ctime,
    long mtime,
    int version,
    long creations,
    long ephemeralOwner,
    int children) {
  /** The owner value of containers, which are deleted after their last child. */
  static final long CONTAINER = Long.MIN_VALUE;

  /** The owner mark of TTL nodes, which are deleted after being idle for their TTL. */
  static final long TTL = 0xffL << 56;

  /** A node without children; its own position is its {@code pzxid}, as in ZooKeeper. */
  static Znode created(byte @Nullable [] data, Acl acl, long at, long millis, long owner) {
    return new Znode(data, acl, 0, at, at, at, millis, millis, 0, 0, owner, 0);
  }

  /** Reads what {@link #write} wrote; the node has no children yet. */
  public static Znode read(ByteReader reader) {
    int aversion = reader.int32();
    return read(reader, aversion, Acl.read(reader));
  }

  /** Reads the fields after the ACL. */
  static Znode read(ByteReader reader, int aversion, Acl acl) {
    return new Znode(
        reader.nullable(),
        acl,
        aversion,
        reader.int64(),
        reader.int64(),
        reader.int64(),
        reader.int64(),
        reader.int64(),
        reader.int32(),
        reader.int64(),
        reader.int64(),
        0);
  }

  /** Writes the record that snapshots, exports and imports share. */
  public void write(ByteWriter writer) {
    acl.write(writer.int32(aversion));
    writeAfterAcl(writer);
  }

  void writeAfterAcl(ByteWriter writer) {
    writer.nullable(data).int64(czxid).int64(mzxid).int64(pzxid).int64(ctime).int64(mtime);
    writer.int32(version).int64(creations).int64(ephemeralOwner);
  }

  /** Whether an ensemble can have produced these numbers. */
  boolean plausible() {
    return 0 <= czxid
        && czxid <= Math.min(mzxid, pzxid)
        && Math.max(mzxid, pzxid) < Imports.ZXID_LIMIT
        && 0 <= ctime
        && ctime <= mtime
        && 0 <= creations
        && creations <= Edit.MAX_SEQUENCE << 20
        && (!expires() || ephemeralOwner == CONTAINER || (ephemeralOwner & TTL) == TTL);
  }

  Znode ownedBy(long owner) {
    return new Znode(
        data, acl, aversion, czxid, mzxid, pzxid, ctime, mtime, version, creations, owner, 0);
  }

  /** A copy with new values for all fields that can change. */
  private Znode with(
      byte @Nullable [] itsData,
      Acl itsAcl,
      int acls,
      long changed,
      long childChanged,
      long changedMillis,
      int changes,
      long created,
      int count) {
    return new Znode(
        itsData,
        itsAcl,
        acls,
        czxid,
        changed,
        childChanged,
        ctime,
        changedMillis,
        changes,
        created,
        ephemeralOwner,
        count);
  }

  Znode withData(byte @Nullable [] to, long position, long millis) {
    return with(to, acl, aversion, position, pzxid, millis, version + 1, creations, children);
  }

  /** With server-computed data, which changes neither versions nor times. */
  Znode showing(byte[] text) {
    return with(text, acl, aversion, mzxid, pzxid, mtime, version, creations, children);
  }

  Znode withAcl(Acl to) {
    return with(data, to, aversion + 1, mzxid, pzxid, mtime, version, creations, children);
  }

  Znode withChildCreated(long position) {
    return withChildren(children + 1, position, creations + 1);
  }

  Znode withChildDeleted(long position) {
    return withChildren(children - 1, position, creations);
  }

  Znode withChildren(int count, long position, long counted) {
    return with(data, acl, aversion, mzxid, position, mtime, version, counted, count);
  }

  public boolean ephemeral() {
    return ephemeralOwner > 0;
  }

  /** Whether it is a container or a TTL node. */
  boolean expires() {
    return ephemeralOwner < 0;
  }

  /** Whether it is a childless container or TTL node that is due for deletion. */
  boolean over(long nowMillis) {
    return expires()
        && children == 0
        && (ephemeralOwner == CONTAINER
            ? creations > 0
            : nowMillis - mtime > (ephemeralOwner & Request.Create.MAX_TTL_MILLIS));
  }

  /** The size of its data in bytes. */
  int length() {
    return data == null ? 0 : data.length;
  }

  /** As clients see it: {@code cversion} counts creations and deletions of children. */
  Stat stat() {
    return new Stat(
        czxid,
        mzxid,
        ctime,
        mtime,
        version,
        (int) (2 * creations - children),
        aversion,
        ephemeral() ? ephemeralOwner : 0,
        length(),
        children,
        pzxid);
  }
}
