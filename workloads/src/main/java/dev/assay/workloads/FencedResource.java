package dev.assay.workloads;

import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Request;
import java.util.Map;

/**
 * A node that holds an item and the highest number (a token or epoch) that it has seen. Writes are
 * conditional on the version read, and one with a lower number fails with {@value #FENCED}.
 */
record FencedResource(String path) {
  static final String FENCED = "fenced";

  /** The number of attempts for a write that conflicts with others. */
  private static final int MOST_ATTEMPTS = 3;

  void write(long number, long item, Conversation conversation) {
    write(number, item, MOST_ATTEMPTS, conversation);
  }

  /** Every earlier attempt was definitely refused, so at most one takes effect. */
  private void write(long number, long item, int attempts, Conversation conversation) {
    byte[] mark = NumberText.of(number, item);
    Runnable again = () -> write(number, item, attempts - 1, conversation);
    Map<Refusal, Runnable> overtaken = attempts > 1 ? Conversation.overtaken(again) : Map.of();
    conversation.read(
        path,
        "reading the resource returned",
        data -> {
          if (NumberText.first(data.data()).orElse(Long.MIN_VALUE) > number) {
            conversation.fail(FENCED);
          } else {
            Request set = new Request.SetData(path, mark, data.version());
            conversation.change(set, "the fenced write", overtaken);
          }
        },
        () ->
            conversation.change(
                new Request.Create(path, mark, Mode.PERSISTENT), "the first write", overtaken));
  }
}
