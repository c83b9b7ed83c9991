package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A client's raw request and the paths that it names. {@code numbersAtTop} means that it creates a
 * sequential node directly under {@code /}; {@code atTop} holds its first create and first delete
 * directly under {@code /}.
 */
public record Asked(
    byte[] frame,
    int xid,
    Operation operation,
    List<String> paths,
    boolean numbersAtTop,
    List<Part> atTop) {
  /** Estimated memory overhead of a request, and of each of its paths. */
  private static final int OVERHEAD = 96;

  private static final int SEQUENTIAL = 2;

  public Asked {
    paths = List.copyOf(paths);
    atTop = List.copyOf(atTop);
  }

  /** One change: its zero-based index in a multi, and its path's offset in the frame. */
  public record Part(int index, Operation operation, int from) {}

  /** Throws {@link IllegalArgumentException} for a malformed request. */
  public static Asked read(byte[] frame) {
    ByteReader in = new ByteReader(frame);
    int xid = in.int32();
    Operation operation = Operation.of(in.int32());
    Parts parts = new Parts(frame.length);
    if (operation == Operation.MULTI || operation == Operation.MULTI_READ) {
      parts.several(in);
    } else if (operation.ofOnePath) {
      parts.one(operation, in);
    }
    return new Asked(frame, xid, operation, parts.paths, parts.numbersAtTop, parts.atTop);
  }

  public int bytes() {
    int bytes = frame.length + OVERHEAD;
    for (String path : paths) {
      bytes += OVERHEAD + path.length();
    }
    return bytes;
  }

  /** Whether this auth request uses the scheme {@code key}. */
  public boolean provesKey() {
    ByteReader in = new ByteReader(frame);
    in.int64();
    in.int32();
    return Frames.text(in).equals("key");
  }

  /** Whether the request sets a watch. */
  public boolean watches() {
    return switch (operation) {
      case EXISTS, GET_DATA, GET_CHILDREN, GET_CHILDREN2 -> frame[frame.length - 1] != 0;
      case ADD_WATCH, SET_WATCHES, SET_WATCHES2 -> true;
      default -> false;
    };
  }

  /** Whether this is the request's only path. */
  boolean about(String path) {
    return paths.size() == 1 && paths.getFirst().equals(path);
  }

  private static final class Parts {
    private final List<String> paths = new ArrayList<>();
    private final List<Part> atTop = new ArrayList<>();
    private final int length;
    private boolean numbersAtTop;

    Parts(int length) {
      this.length = length;
    }

    /** Parses only what routing needs; the ensemble parses the rest. */
    void one(Operation operation, ByteReader in) {
      int from = length - in.remaining();
      String path = Frames.text(in);
      if ((operation.creates() || operation == Operation.DELETE)
          && path.lastIndexOf('/') == 0
          && atTop.stream().noneMatch(each -> each.operation.creates() == operation.creates())) {
        atTop.add(new Part(paths.size(), operation, from));
      }
      paths.add(path);
      if (operation.creates()) {
        in.nullable();
        for (int left = Frames.count(in); left > 0; left--) {
          in.int32();
          in.nullable();
          in.nullable();
        }
        numbersAtTop |= (in.int32() & SEQUENTIAL) != 0 && path.lastIndexOf('/') == 0;
      }
    }

    void several(ByteReader in) {
      while (true) {
        Operation operation = Operation.of(in.int32());
        boolean done = in.int8() != 0;
        in.int32();
        if (done) {
          return;
        }
        one(operation, in);
        switch (operation) {
          case CREATE, CREATE2, CREATE_CONTAINER -> {}
          case CREATE_TTL -> in.int64();
          case DELETE, CHECK -> in.int32();
          case SET_DATA -> {
            in.nullable();
            in.int32();
          }
          case GET_DATA, GET_CHILDREN -> in.int8();
          default -> throw new IllegalArgumentException("not allowed in a multi: " + operation);
        }
      }
    }
  }
}
