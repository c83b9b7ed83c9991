package dev.assay.plugin.clients;

import dev.assay.checker.history.Nil;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Answers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The calls of the workload {@code bank}. */
record BankCalls(String scope, int process) implements WorkloadCalls {
  @Override
  public void probe(OperationClient client) throws Exception {
    var _ = client.call("balances", scope + "-" + SET_UP, List.of("a"));
  }

  /** With a session, the checker lets a snapshot predate another client's opening of the bank. */
  @Override
  public String session() {
    return "p" + process;
  }

  @Override
  public @Nullable Object execute(OperationClient client, Operation operation) throws Exception {
    String bank = scope + "-" + operation.key();
    Map<?, ?> fields = new LinkedHashMap<>((Map<?, ?>) Objects.requireNonNull(operation.value()));
    if (!operation.f().equals("read")) {
      fields.remove("id");
      var _ = client.call(operation.f(), bank, fields);
      return null;
    }
    List<?> accounts = (List<?>) Objects.requireNonNull(fields.get("accounts"));
    List<?> answer = Answers.list(client.call("balances", bank, accounts));
    if (answer.size() != accounts.size()) {
      throw Answers.wrong("a balance or null for each account", answer);
    }
    Map<String, Object> balances = new LinkedHashMap<>();
    for (int at = 0; at < accounts.size(); at++) {
      if (answer.get(at) != Nil.NIL) {
        balances.put(accounts.get(at).toString(), answer.get(at));
      }
    }
    return balances;
  }

  @Override
  public Set<String> refusals() {
    return Set.of(NotDoneException.CONTENDED, "exists", "insufficient", "doomed");
  }
}
