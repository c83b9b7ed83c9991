package dev.assay.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PackedZnodeTest {
  private static final long SEED = 32;

  private final SplittableRandom random = new SplittableRandom(SEED);

  /** Of any length and either sign. */
  private long number() {
    return random.nextLong() >> random.nextInt(Long.SIZE);
  }

  @Test
  void everyNodeComesBackAsItWas() {
    for (int i = 0; i < 500; i++) {
      byte[] data = new byte[random.nextInt(600)];
      random.nextBytes(data);
      Znode node =
          new Znode(
              i % 10 == 0 ? null : data,
              i % 7 == 0 ? Acl.READ_ONLY : Acl.OPEN,
              (int) number(),
              number(),
              number(),
              number(),
              number(),
              number(),
              (int) number(),
              number(),
              number(),
              i % 9 == 0 ? 1 : 0);
      assertThat(PackedZnode.unpack(PackedZnode.pack(node)))
          .as("node %d of seed %d", i, SEED)
          .usingRecursiveComparison()
          .isEqualTo(node);
    }
  }

  @Test
  void aNewLeafTakesFewerThanTwentyBytesBesideItsData() {
    Znode leaf = Znode.created(new byte[100], Acl.OPEN, 3L << 32 | 999_999, 1_800_000_000_000L, 0);
    assertThat((byte[]) PackedZnode.pack(leaf)).hasSizeLessThan(120);
  }
}
