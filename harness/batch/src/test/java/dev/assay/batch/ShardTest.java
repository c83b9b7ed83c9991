package dev.assay.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShardTest {
  private static Map<String, String> array(int id, int min, int max, int count) {
    String name = "SLURM_ARRAY_TASK_";
    return Map.of(
        name + "ID",
        "" + id,
        name + "MIN",
        "" + min,
        name + "MAX",
        "" + max,
        name + "COUNT",
        "" + count,
        "CI_NODE_TOTAL",
        "1");
  }

  @Test
  void shardsCoverEveryItemOnce() {
    for (int size = 1; size < 30; size++) {
      List<Long> all = LongStream.range(0, size).boxed().toList();
      for (int parts = 1; parts <= size; parts++) {
        List<Long> ranges = new ArrayList<>();
        List<Long> dealt = new ArrayList<>();
        for (int index = 1; index <= parts; index++) {
          Shard shard = new Shard(index, parts);
          LongStream.range(shard.before(size), shard.before(size) + shard.share(size))
              .forEach(ranges::add);
          assertThat(shard.dealt(all)).hasSize((int) shard.share(size));
          dealt.addAll(shard.dealt(all));
        }
        assertThat(ranges).isEqualTo(all);
        assertThat(dealt).containsExactlyInAnyOrderElementsOf(all);
      }
    }
  }

  @Test
  void eachSchedulersShardNumberingIsSupported() {
    assertThat(
            List.of(
                Shard.of("3/8", Map.of()),
                Shard.of("auto", Map.of("CI_NODE_INDEX", "3", "CI_NODE_TOTAL", "8")),
                Shard.of("auto", array(3, 1, 8, 8)),
                Shard.of("auto", array(2, 0, 7, 8)),
                Shard.of("auto/8", array(3, 3, 3, 1)),
                Shard.of("auto/8", Map.of("JOB_COMPLETION_INDEX", "2"))))
        .containsOnly(new Shard(3, 8));
  }

  @Test
  void anInvalidShardIsRefused() {
    assertThatThrownBy(() -> Shard.of("0/8", Map.of())).hasMessageContaining("numbered from 1");
    assertThatThrownBy(() -> Shard.of("9/8", Map.of())).hasMessageContaining("no part 9 of 8");
    assertThatThrownBy(() -> Shard.of("3", Map.of())).hasMessageContaining("is not I/N");
    assertThatThrownBy(() -> Shard.of("auto", Map.of()))
        .hasMessageContaining("auto needs a parallel GitLab");
    assertThatThrownBy(() -> Shard.of("auto", array(3, 1, 5, 3))).hasMessageContaining("auto/N");
    assertThatThrownBy(() -> Shard.of("auto", Map.of("JOB_COMPLETION_INDEX", "2")))
        .hasMessageContaining("auto/N");
  }
}
