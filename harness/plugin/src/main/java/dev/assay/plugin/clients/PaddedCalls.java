package dev.assay.plugin.clients;

import dev.assay.core.run.Padding;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Answers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Pads the values in the calls of registers, sets, lists, queues and logs, and verifies those in
 * their results. A result of the wrong form is passed on, so that the caller reports it.
 */
record PaddedCalls(OperationClient plain, Padding padding) implements OperationClient {
  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value) throws Exception {
    Object answer = plain.call(f, key, value == null ? null : sent(f, key, value));
    return answer == null ? null : received(f, key, answer);
  }

  private Object sent(String f, String key, Object value) {
    UnaryOperator<Object> pad = it -> Answers.plain(padding.add(key, it.toString()));
    return switch (f) {
      case "write", "add", "append", "enqueue" -> pad.apply(value);
      case "cas" -> each(value, pad);
      case "send" -> last(value, pad);
      case "txn-log" ->
          each(value, step -> ((List<?>) step).getFirst().equals("send") ? last(step, pad) : step);
      default -> value;
    };
  }

  private Object received(String f, String key, Object answer) {
    UnaryOperator<Object> strip = it -> padding.remove(key, it.toString());
    UnaryOperator<Object> messages = polled -> each(polled, message -> last(message, strip));
    return switch (f) {
      case "read", "dequeue" -> strip.apply(answer);
      case "elements", "list" -> each(answer, strip);
      case "poll" -> messages.apply(answer);
      case "txn-log" -> each(answer, messages);
      default -> answer;
    };
  }

  private static Object each(Object value, UnaryOperator<Object> change) {
    if (!(value instanceof Collection<?> elements)) {
      return value;
    }
    List<@Nullable Object> changed = new ArrayList<>();
    elements.forEach(element -> changed.add(element == null ? null : change.apply(element)));
    return changed;
  }

  private static Object last(Object value, UnaryOperator<Object> change) {
    if (!(value instanceof List<?> elements) || elements.isEmpty() || elements.getLast() == null) {
      return value;
    }
    List<@Nullable Object> changed = new ArrayList<>(elements);
    changed.set(changed.size() - 1, change.apply(elements.getLast()));
    return changed;
  }

  @Override
  public String answeredBy() {
    return plain.answeredBy();
  }
}
