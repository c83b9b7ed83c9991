package dev.assay.plugin.clients;

import dev.assay.checker.history.Nil;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Answers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The calls of the log workloads. Their results become the steps of
 * docs/reference/models.md#kafka-style-logs.
 */
record LogCalls(String scope) implements WorkloadCalls {
  @Override
  public void probe(OperationClient client) throws Exception {
    var _ = client.call("assign", scope, List.of(List.of(0L, 0L)));
    var _ = client.call("poll", scope, null);
  }

  @Override
  public Set<String> refusals() {
    return Set.of(NotDoneException.CONTENDED, "aborted");
  }

  @Override
  public @Nullable Object execute(OperationClient client, Operation operation) throws Exception {
    if (operation.value() instanceof Map<?, ?> offsets) {
      List<Object> pairs = new ArrayList<>();
      offsets.forEach((log, offset) -> pairs.add(List.of(Long.valueOf(log.toString()), offset)));
      var _ = client.call("assign", scope, pairs);
      return null;
    }
    List<?> steps = (List<?>) Objects.requireNonNull(operation.value());
    List<?> results =
        switch (operation.f()) {
          case "send" ->
              List.of(
                  Answers.plain(
                      client.call("send", scope, ((List<?>) steps.getFirst()).subList(1, 3))));
          case "poll" -> List.of(Answers.plain(client.call("poll", scope, null)));
          default -> Answers.list(client.call("txn-log", scope, steps));
        };
    if (results.size() != steps.size()) {
      throw Answers.wrong("one result for each step", results);
    }
    List<Object> done = new ArrayList<>();
    for (int at = 0; at < steps.size(); at++) {
      done.add(completed((List<?>) steps.get(at), results.get(at)));
    }
    return done;
  }

  private static List<Object> completed(List<?> step, Object result) throws IOException {
    if (step.getFirst().equals("send") && (result instanceof Long || result == Nil.NIL)) {
      return List.of("send", step.get(1), List.of(result, step.getLast()));
    }
    if (!step.getFirst().equals("poll") || !(result instanceof List<?> messages)) {
      throw Answers.wrong("an offset for a send, a list for a poll, and fail for an abort", result);
    }
    Map<String, List<Object>> byLog = new TreeMap<>();
    for (Object each : messages) {
      if (!(each instanceof List<?> message)
          || message.size() != 3
          || !(message.get(1) instanceof Long)) {
        throw Answers.wrong("[log, offset, message]", each);
      }
      byLog
          .computeIfAbsent(message.getFirst().toString(), _ -> new ArrayList<>())
          .add(List.of(message.get(1), message.getLast()));
    }
    return List.of("poll", byLog);
  }
}
