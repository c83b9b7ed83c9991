package dev.assay.core.steer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.Activity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ActivityShapesTest {
  private final ActivityShapes shapes = new ActivityShapes();

  /** A message of fixed size: sender, type, term and index. */
  private static Activity message(int from, int type, int term, long index) {
    byte[] bytes =
        ByteBuffer.allocate(20).putInt(from).putInt(type).putInt(term).putLong(index).array();
    return Activity.of(Activity.Kind.DATAGRAM, "n" + from, "n3", bytes);
  }

  private static Activity text(Activity.Kind kind, String text) {
    return Activity.of(kind, "n1", "n2", text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void binaryMessagesDifferByTheirTypeAndNotBySenderTermOrIndex() {
    for (int index = 0; index < 600; index++) {
      shapes.add(message(1 + index / 300, index % 3, index / 100, index));
    }
    assertThat(shapes.of(message(1, 0, 1, 17))).isEqualTo(shapes.of(message(2, 0, 5, 590)));
    assertThat(shapes.of(message(1, 0, 1, 17))).isNotEqualTo(shapes.of(message(1, 2, 1, 17)));
  }

  @Test
  void textsDifferByTheirWordsAndNotByNumbersOrIdentifiers() {
    int vote =
        shapes.of(
            text(
                Activity.Kind.STREAM_MESSAGE,
                "{\"type\":\"vote\",\"term\":9,\"id\":\"8e9e05c5\"}\n"));
    assertThat(
            shapes.of(
                text(
                    Activity.Kind.STREAM_MESSAGE,
                    "{\"type\":\"vote\",\"term\":10,\"id\":\"fd42\"}\n")))
        .isEqualTo(vote);
    assertThat(
            shapes.of(
                text(
                    Activity.Kind.STREAM_MESSAGE,
                    "{\"type\":\"ping\",\"term\":9,\"id\":\"8e9e05c5\"}\n")))
        .isNotEqualTo(vote);
  }

  @Test
  void aSyncAndADeletionOfOneFileDiffer() {
    assertThat(shapes.of(text(Activity.Kind.SYNC, "log.1")))
        .isEqualTo(shapes.of(text(Activity.Kind.SYNC, "log.27")))
        .isNotEqualTo(shapes.of(text(Activity.Kind.REPLACEMENT, "log.1")));
  }
}
