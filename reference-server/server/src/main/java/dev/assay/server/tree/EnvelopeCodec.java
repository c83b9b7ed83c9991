package dev.assay.server.tree;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.bytes.BigEndian;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of an envelope: a version, the leader's seal at a fixed offset, the other fields,
 * and from level 2 on a CRC32C of all of that. Version 1 lacks null data, ACLs, containers and
 * TTLs; version 2 is written once all nodes are known to support it.
 */
public final class EnvelopeCodec {
  /** The maximum size of an envelope: the largest znode data, and a path. */
  public static final int MAX_BYTES = StateMachine.MAX_DATA_BYTES + (64 << 10);

  /** The maximum data size before level 3. */
  private static final int FIRST_MAX_DATA = 1 << 20;

  private static final int FIRST = 1;
  private static final int FULL = 2;

  /** Like version 2, but marks a reconfiguration, so that the broadcast need not decode others. */
  private static final int OF_MEMBERS = 3;

  private static final int SEAL_OFFSET = 1;
  private static final int SEAL_BYTES = 12;

  /** From this level on there is a checksum. */
  private static final int CHECKED = 2;

  /** From this level on version 2 is understood. */
  private static final int SPEAKS_FULL = 3;

  private static final int CHECK_BYTES = 4;
  private static final int SMALLEST_STRING = 4;
  private static final int SMALLEST_REQUEST = 1 + 4;

  private static final int CREATE = 1;
  private static final int DELETE = 2;
  private static final int SET_DATA = 3;
  private static final int CHECK = 4;
  private static final int MULTI = 5;
  private static final int CREATE_SESSION = 6;
  private static final int ATTACH_SESSION = 7;
  private static final int CLOSE_SESSION = 8;
  private static final int SET_ACL = 9;
  private static final int REFUSED = 10;
  private static final int DELETE_CONTAINER = 11;
  private static final int BEGIN_TERM = 12;
  private static final int RECONFIG = 13;
  private static final int SET_MEMBERS = 14;
  private static final int IMPORT = 16;

  private EnvelopeCodec() {}

  public static byte[] encode(Envelope envelope) {
    int level = envelope.featureLevel();
    return sealed(draft(envelope, level), envelope.timeMillis(), level);
  }

  /**
   * The unsealed bytes, at the highest level that all nodes are known to support. The caller checks
   * their size against {@link #maxBytes}.
   */
  public static byte[] draft(Envelope envelope, int level) {
    boolean full = level >= SPEAKS_FULL;
    boolean ofMembers =
        envelope.request() instanceof Request.Reconfig
            || envelope.request() instanceof Request.SetMembers;
    ByteWriter writer =
        new ByteWriter()
            .int8(ofMembers ? OF_MEMBERS : full ? FULL : FIRST)
            .int32(envelope.featureLevel())
            .int64(envelope.timeMillis())
            .int64(envelope.session())
            .int64(envelope.attachment())
            .int64(envelope.sequence())
            .int32(envelope.identities().size());
    for (String identity : envelope.identities()) {
      writer.string(identity);
    }
    write(writer, envelope.request(), full);
    return writer.toBytes();
  }

  /** The maximum envelope size at a level. */
  public static int maxBytes(int level) {
    return level >= SPEAKS_FULL
        ? MAX_BYTES
        : MAX_BYTES - StateMachine.MAX_DATA_BYTES + FIRST_MAX_DATA;
  }

  /** The error if a request, or a multi's part, cannot be encoded at that level; else OK. */
  public static Code obstacle(Request.Single request, int level, boolean part) {
    if (request instanceof Request.Refused(Code code)) {
      return part && level >= SPEAKS_FULL ? Code.OK : code;
    }
    if (request instanceof Request.Import && level < State.IMPORT_LEVEL) {
      return Code.UNIMPLEMENTED;
    }
    boolean more =
        switch (request) {
          case Request.Create create ->
              !create.acl().equals(Acl.OPEN)
                  || create.mode().flag() > CreateMode.EPHEMERAL_SEQUENTIAL.flag();
          case Request.SetAcl _ -> true;
          default -> false;
        };
    return more && level < SPEAKS_FULL ? Code.UNIMPLEMENTED : Code.OK;
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, 0, length);
    return (int) sum.getValue();
  }

  /** The length without the checksum; throws if that is wrong. */
  private static int verifiedLength(byte[] bytes) {
    if (level(bytes) < CHECKED) {
      return bytes.length;
    }
    int length = bytes.length - CHECK_BYTES;
    if (length < SEAL_OFFSET + SEAL_BYTES
        || BigEndian.getInt(bytes, length) != checksum(bytes, length)) {
      throw new IllegalArgumentException("checksum mismatch");
    }
    return length;
  }

  /** An envelope's feature level; throws {@link IllegalArgumentException} if it is too short. */
  public static int level(byte[] bytes) {
    ByteReader reader = new ByteReader(bytes);
    int _ = reader.int8();
    return reader.int32();
  }

  /** Throws {@link IllegalArgumentException} for bytes that {@link #encode} does not write. */
  public static Envelope decode(byte[] bytes) {
    if (bytes.length > MAX_BYTES + CHECK_BYTES) {
      throw new IllegalArgumentException("envelope too large: " + bytes.length + " bytes");
    }
    int version = new ByteReader(bytes).int8();
    if (version < FIRST || version > OF_MEMBERS) {
      throw new IllegalArgumentException("unknown envelope version " + version);
    }
    ByteReader reader = new ByteReader(bytes, verifiedLength(bytes));
    int _ = reader.int8();
    int featureLevel = reader.int32();
    long timeMillis = reader.int64();
    long session = reader.int64();
    long attachment = reader.int64();
    long sequence = reader.int64();
    String[] identities = new String[reader.count(SMALLEST_STRING)];
    for (int index = 0; index < identities.length; index++) {
      identities[index] = reader.string();
    }
    Request request = version == OF_MEMBERS ? readOfMembers(reader) : read(reader, version == FULL);
    reader.expectEnd();
    return new Envelope(
        session, attachment, sequence, List.of(identities), timeMillis, featureLevel, request);
  }

  /** A copy of a draft (an envelope of level 0) with the time and feature level filled in. */
  public static byte[] sealed(byte[] envelope, long timeMillis, int featureLevel) {
    if (envelope.length < SEAL_OFFSET + SEAL_BYTES
        || envelope[0] < FIRST
        || envelope[0] > OF_MEMBERS) {
      throw new IllegalArgumentException(
          "a request of " + envelope.length + " bytes is too short or in an unknown format");
    }
    byte[] copy =
        Arrays.copyOf(envelope, envelope.length + (featureLevel < CHECKED ? 0 : CHECK_BYTES));
    BigEndian.putInt(copy, SEAL_OFFSET, featureLevel);
    BigEndian.putLong(copy, SEAL_OFFSET + Integer.BYTES, timeMillis);
    if (featureLevel >= CHECKED) {
      BigEndian.putInt(copy, envelope.length, checksum(copy, envelope.length));
    }
    return copy;
  }

  /** The session of the client that sent a request; 0 if the server itself did. */
  public static long client(byte[] envelope) {
    ByteReader reader = new ByteReader(envelope);
    int _ = reader.int8();
    int _ = reader.int32();
    long _ = reader.int64();
    long session = reader.int64();
    long attachment = reader.int64();
    return attachment == 0 ? 0 : session;
  }

  private static void write(ByteWriter writer, Request request, boolean full) {
    switch (request) {
      case Request.Single single -> writeSingle(writer, single, full);
      case Request.Multi multi -> {
        writer.int8(MULTI).int32(multi.requests().size());
        multi.requests().forEach(single -> writeSingle(writer, single, full));
      }
      case Request.CreateSession create ->
          writer
              .int8(CREATE_SESSION)
              .int64(create.nonce())
              .int32(create.timeoutMillis())
              .bytes(create.password());
      case Request.AttachSession attach -> {
        writer.int8(ATTACH_SESSION).int64(attach.nonce()).bytes(attach.password());
        if (full) {
          writer.int32(attach.timeoutMillis());
        }
      }
      case Request.DeleteContainer delete -> writer.int8(DELETE_CONTAINER).string(delete.path());
      case Request.BeginTerm term -> writer.int8(BEGIN_TERM).int64(term.token());
      case Request.CloseSession _ -> writer.int8(CLOSE_SESSION);
      case Request.Reconfig asked ->
          writer
              .int8(RECONFIG)
              .string(asked.joining())
              .string(asked.leaving())
              .string(asked.members())
              .int64(asked.version());
      case Request.SetMembers(var change) -> {
        change.from().write(writer.int8(SET_MEMBERS));
        change.to().write(writer);
      }
    }
  }

  private static void writeSingle(ByteWriter writer, Request.Single request, boolean full) {
    switch (request) {
      case Request.Create create -> {
        writeData(writer.int8(CREATE).string(create.path()), create.data(), full);
        writer.int8(create.mode().flag()).int8(create.stat() ? 1 : 0);
        if (full) {
          create.acl().write(writer);
          writer.int64(create.ttlMillis());
        }
      }
      case Request.Delete delete ->
          writer.int8(DELETE).string(delete.path()).int32(delete.version());
      case Request.SetData set ->
          writeData(writer.int8(SET_DATA).string(set.path()), set.data(), full)
              .int32(set.version());
      case Request.SetAcl set -> {
        set.acl().write(writer.int8(SET_ACL).string(set.path()));
        writer.int32(set.version());
      }
      case Request.Import(String path, Znode node) -> node.write(writer.int8(IMPORT).string(path));
      case Request.Refused refused -> writer.int8(REFUSED).int32(refused.code().number());
      case Request.Check check -> writer.int8(CHECK).string(check.path()).int32(check.version());
    }
  }

  /** Version 1 writes null as empty data. */
  @CanIgnoreReturnValue
  private static ByteWriter writeData(ByteWriter writer, byte @Nullable [] data, boolean full) {
    return full ? writer.nullable(data) : writer.bytes(data == null ? new byte[0] : data);
  }

  /** Whether a draft or an entry holds a reconfiguration. */
  public static boolean isOfMembers(byte[] envelope) {
    return envelope.length > 0 && envelope[0] == OF_MEMBERS;
  }

  /**
   * The change that an entry makes; null if it makes none, or is malformed and will stop the node.
   */
  public static Configuration.@Nullable Change change(byte[] entry) {
    try {
      return isOfMembers(entry) && decode(entry).request() instanceof Request.SetMembers(var change)
          ? change
          : null;
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  private static Request readOfMembers(ByteReader reader) {
    int kind = reader.int8();
    return switch (kind) {
      case RECONFIG ->
          new Request.Reconfig(reader.string(), reader.string(), reader.string(), reader.int64());
      case SET_MEMBERS ->
          new Request.SetMembers(
              new Configuration.Change(Configuration.read(reader), Configuration.read(reader)));
      default -> throw new IllegalArgumentException("unknown request kind " + kind);
    };
  }

  private static Request read(ByteReader reader, boolean full) {
    int kind = reader.int8();
    return switch (kind) {
      case MULTI -> {
        List<Request.Single> requests = new ArrayList<>();
        for (int left = reader.count(SMALLEST_REQUEST); left > 0; left--) {
          requests.add(readSingle(reader, reader.int8(), full));
        }
        yield new Request.Multi(requests);
      }
      case CREATE_SESSION ->
          new Request.CreateSession(reader.int64(), reader.int32(), reader.bytes());
      case ATTACH_SESSION ->
          new Request.AttachSession(reader.int64(), reader.bytes(), full ? reader.int32() : 0);
      case CLOSE_SESSION -> new Request.CloseSession();
      case BEGIN_TERM -> new Request.BeginTerm(reader.int64());
      case DELETE_CONTAINER -> new Request.DeleteContainer(reader.string());
      default -> readSingle(reader, kind, full);
    };
  }

  private static Request.Single readSingle(ByteReader reader, int kind, boolean full) {
    return switch (kind) {
      case CREATE -> {
        String path = reader.string();
        byte[] data = full ? reader.nullable() : reader.bytes();
        CreateMode mode = mode(reader.int8());
        boolean stat = flag(reader);
        yield full
            ? new Request.Create(path, data, mode, stat, Acl.read(reader), reader.int64())
            : first(new Request.Create(path, data, mode, stat), data);
      }
      case DELETE -> new Request.Delete(reader.string(), reader.int32());
      case SET_DATA -> {
        String path = reader.string();
        byte[] data = full ? reader.nullable() : reader.bytes();
        Request.Single set = new Request.SetData(path, data, reader.int32());
        yield full ? set : first(set, data);
      }
      case CHECK -> new Request.Check(reader.string(), reader.int32());
      case SET_ACL -> new Request.SetAcl(reader.string(), Acl.read(reader), reader.int32());
      case IMPORT -> new Request.Import(reader.string(), Znode.read(reader));
      case REFUSED -> new Request.Refused(Code.of(reader.int32()));
      default -> throw new IllegalArgumentException("unknown request kind " + kind);
    };
  }

  /** Version 1 has a lower limit on the data size. */
  private static Request.Single first(Request.Single request, byte @Nullable [] data) {
    boolean tooLarge = data != null && data.length > FIRST_MAX_DATA;
    return tooLarge ? new Request.Refused(Code.BAD_ARGUMENTS) : request;
  }

  private static CreateMode mode(int flag) {
    return CreateMode.of(flag)
        .orElseThrow(() -> new IllegalArgumentException("unknown create mode " + flag));
  }

  private static boolean flag(ByteReader reader) {
    int value = reader.int8();
    if (value != 0 && value != 1) {
      throw new IllegalArgumentException("invalid flag " + value);
    }
    return value == 1;
  }
}
