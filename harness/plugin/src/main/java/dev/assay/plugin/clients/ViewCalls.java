package dev.assay.plugin.clients;

import dev.assay.checker.history.Nil;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Answers;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Members and cached keys. A probe changes something, since a cache answers without a server. */
record ViewCalls(String scope, int process, List<String> known) implements WorkloadCalls {
  private static final Comparator<Object> NUMBERS_FIRST =
      Comparator.comparingLong(it -> it instanceof Long number ? number : Long.MAX_VALUE);

  @Override
  public void probe(OperationClient client) throws Exception {
    long probe = -1L - process;
    String key = scope + probe + "-" + SET_UP;
    if (known.contains("announce")) {
      var _ = client.call("announce", key, probe);
      var _ = client.call("withdraw", key, probe);
    } else {
      var _ = client.call("configure", key, probe);
    }
  }

  @Override
  public @Nullable Object execute(OperationClient client, Operation operation) throws Exception {
    Object value = operation.value() == Nil.NIL ? null : operation.value();
    Object answer = client.call(operation.f(), scope + "-" + operation.key(), value);
    return switch (operation.f()) {
      case "view" -> Answers.plain(answer);
      case "discover" -> Answers.list(answer).stream().distinct().sorted(NUMBERS_FIRST).toList();
      default -> null;
    };
  }
}
