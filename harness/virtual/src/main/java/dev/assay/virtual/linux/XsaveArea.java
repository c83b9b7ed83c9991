package dev.assay.virtual.linux;

import java.nio.ByteBuffer;

/** A thread's vector registers, in the layout in which the processor saves them. */
final class XsaveArea {
  // The positions of two masks of features.
  private static final int FEATURES = 464;
  private static final int IN_USE = 512;

  // Bits of those masks.
  private static final long AVX_512 = 0xe0;
  private static final long PROTECTION_KEYS = 0x200;
  private static final long UP_TO_AVX = 0x7;
  private static final long UP_TO_KEYS = 0x2ff;

  // The size in Intel's layout, up to each of those features.
  private static final int AVX_BYTES = 832;
  private static final int AVX_512_BYTES = 2_688;
  private static final int KEYS_BYTES = 2_696;

  private XsaveArea() {}

  /**
   * The part of an area that gdb 13 reads. It knows only Intel's layout, and no feature after the
   * protection keys, such as the tiles of AMX. AMD's denser layout agrees up to the AVX registers.
   */
  static byte[] portable(byte[] area) {
    if (area.length <= AVX_BYTES) {
      return area;
    }
    long features = Bytes.buffer(AVX_BYTES).put(0, area, 0, AVX_BYTES).getLong(FEATURES);
    if ((features & (PROTECTION_KEYS | AVX_512)) == 0) {
      return area;
    }
    int ofIntel = (features & PROTECTION_KEYS) != 0 ? KEYS_BYTES : AVX_512_BYTES;
    return area.length >= ofIntel
        ? cut(area, ofIntel, UP_TO_KEYS)
        : cut(area, AVX_BYTES, UP_TO_AVX);
  }

  private static byte[] cut(byte[] area, int bytes, long keptFeatures) {
    ByteBuffer kept = Bytes.buffer(bytes).put(0, area, 0, bytes);
    kept.putLong(FEATURES, kept.getLong(FEATURES) & keptFeatures);
    return Bytes.of(kept.putLong(IN_USE, kept.getLong(IN_USE) & keptFeatures));
  }
}
