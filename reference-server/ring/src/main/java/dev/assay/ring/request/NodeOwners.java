package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the ephemeral owners in a reply, for translation: each ensemble assigns its own session
 * ids, and clients know only the first ensemble's.
 */
public final class NodeOwners {
  /** The offset of the ephemeral owner from the end of a stat. */
  private static final int FROM_END = 24;

  /** Container and TTL nodes have a marker in this field instead of a session. */
  private static final long MARK = 0xff;

  private NodeOwners() {}

  public static List<Integer> places(Asked asked, byte[] reply) {
    List<Integer> places = new ArrayList<>();
    if (reply.length >= Frames.REPLY_HEADER + Frames.STAT) {
      switch (asked.operation()) {
        case EXISTS,
            SET_DATA,
            GET_DATA,
            SET_ACL,
            GET_ACL,
            GET_CHILDREN2,
            CREATE2,
            CREATE_CONTAINER,
            CREATE_TTL ->
            places.add(reply.length - FROM_END);
        case MULTI, MULTI_READ -> several(reply, places);
        default -> {}
      }
    }
    places.removeIf(place -> !session(at(reply, place)));
    return places;
  }

  private static boolean session(long owner) {
    return owner != 0 && owner != Long.MIN_VALUE && owner >>> 56 != MARK;
  }

  public static long at(byte[] reply, int place) {
    return ByteBuffer.wrap(reply).getLong(place);
  }

  public static void put(byte[] reply, int place, long session) {
    ByteBuffer.wrap(reply).putLong(place, session);
  }

  private static void several(byte[] reply, List<Integer> places) {
    ByteReader in = new ByteReader(reply);
    skip(in, Frames.REPLY_HEADER);
    while (true) {
      Operation operation = Operation.of(in.int32());
      boolean done = in.int8() != 0;
      in.int32();
      if (done) {
        return;
      }
      switch (operation) {
        case CREATE, GET_DATA, CREATE2 -> in.nullable();
        case GET_CHILDREN -> Frames.texts(in);
        case OTHER -> in.int32();
        default -> {}
      }
      if (operation == Operation.CREATE2
          || operation == Operation.GET_DATA
          || operation == Operation.SET_DATA) {
        skip(in, Frames.STAT);
        places.add(reply.length - in.remaining() - FROM_END);
      }
    }
  }

  private static void skip(ByteReader in, int bytes) {
    for (int left = bytes; left > 0; left -= Integer.BYTES) {
      in.int32();
    }
  }
}
