package dev.assay.history.formats;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The binary history format, for millions of operations; see {@code docs/reference/history.md}.
 * Eight bytes of magic and version are followed by chunks, each with a fixed-length header. A chunk
 * is self-contained and compressed, and holds thousands of entries in columns.
 */
final class BinaryForm {
  static final int VERSION = 1;

  /** Kind, content length, stored length, checksum of the stored bytes, header checksum. */
  static final int HEAD_BYTES = 17;

  static final byte ENTRIES = 'C';
  static final byte END = 'E';

  /** The content of the end chunk: the total number of entries. */
  static final int END_BYTES = 8;

  /** A chunk is full at this many entries or this many bytes, whichever comes first. */
  static final int CHUNK_ENTRIES = 16_384;

  static final int CHUNK_BYTES = 4 << 20;

  /** The hard limit of a chunk; a single entry may exceed {@link #CHUNK_BYTES}. */
  static final int LONGEST_CHUNK = 256 << 20;

  static final int DEEPEST = 500;

  private static final byte[] MAGIC = {(byte) 0x89, 'A', 'S', 'S', 'A', 'Y', '\n', VERSION};

  /** The entry types, indexed by their number in a file. */
  private static final List<EntryType> TYPES =
      List.of(EntryType.INVOKE, EntryType.OK, EntryType.FAIL, EntryType.INFO, EntryType.EVENT);

  private BinaryForm() {}

  /** The columns of a chunk, in file order. */
  enum Column {
    SHAPE,
    TIME,
    ACTOR,
    F,
    OP,
    KEY,
    VALUE,
    ERROR,
    NODE,
    SESSION,
    HINT,
    /** Omitted from a chunk if it is empty. */
    ANSWER
  }

  /** Which fields an entry has, as bits of the second byte of its shape. */
  static final int HAS_OP = 1;

  static final int HAS_KEY = 2;
  static final int HAS_VALUE = 4;
  static final int HAS_ERROR = 8;
  static final int HAS_NODE = 16;
  static final int HAS_SESSION = 32;
  static final int HAS_HINT = 64;
  static final int HAS_ANSWER = 128;

  /** The type tags that start a value. */
  static final int NIL = 0;

  static final int FALSE = 1;
  static final int TRUE = 2;
  static final int LONG = 3;
  static final int DOUBLE = 4;
  static final int TEXT = 5;
  static final int LIST = 6;
  static final int MAP = 7;

  static byte[] magic() {
    return MAGIC.clone();
  }

  /** Whether a file that starts with these bytes has this format, in any version. */
  static boolean begins(byte[] start) {
    int version = MAGIC.length - 1;
    return start.length > version && Arrays.equals(start, 0, version, MAGIC, 0, version);
  }

  static int number(EntryType type) {
    return TYPES.indexOf(type);
  }

  static EntryType type(int number) {
    if (number >= TYPES.size()) {
      throw new HistoryException("unknown type " + number);
    }
    return TYPES.get(number);
  }

  static int checksum(byte[] bytes, int length) {
    CRC32 crc = new CRC32();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
