package dev.assay.workloads;

import static dev.assay.workloads.Replies.ABSENT;
import static dev.assay.workloads.Replies.DONE;
import static dev.assay.workloads.Replies.LOST;
import static dev.assay.workloads.Replies.OTHER;
import static dev.assay.workloads.Replies.UNSENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a user makes of each kind of reply. */
class AccessOperationsTest {
  private static final Reply REFUSED = new Reply.Refused(Refusal.NO_AUTH);

  private static Operation operation(String f, String key) {
    return new Operation(f, key, Map.of("user", "p1"));
  }

  private static String found(Operation operation, ScriptedSession session) {
    Outcome outcome = Replies.outcome("access", operation, session);
    assertThat(outcome).isInstanceOf(Outcome.Ok.class);
    return ((Outcome.Ok) outcome).value() instanceof Map<?, ?> value
        ? String.valueOf(value.get("found"))
        : "";
  }

  @Test
  void aUserAuthenticatesAndCreatesItsNodeAndAnyMissingParent() {
    ScriptedSession session = new ScriptedSession(DONE, ABSENT, DONE, DONE);
    assertThat(found(operation("enter", "c0/p1"), session)).isEqualTo("done");
    assertThat(session.kinds).containsExactly("Prove", "Create", "Create", "Create");
    Request.Create own = (Request.Create) session.requests.getLast();
    assertThat(own.path()).isEqualTo("/assay/run/c0/p1");
    assertThat(own.own()).isTrue();
    assertThat(((Request.Create) session.requests.get(2)).mode()).isEqualTo(Mode.CONTAINER);
  }

  @Test
  void theResultOfAnAccessAttemptIsReported() {
    Operation pry = new Operation("pry", "c0/p2", Map.of("user", "p1", "by", "multi"));
    assertThat(found(pry, new ScriptedSession(DONE, REFUSED))).isEqualTo("refused");
    assertThat(found(pry, new ScriptedSession(DONE, ABSENT))).isEqualTo("nothing");
    assertThat(found(pry, new ScriptedSession(DONE, DONE))).isEqualTo("done");
    assertThat(found(operation("leave", "c0/p1"), new ScriptedSession(DONE, DONE)))
        .isEqualTo("done");
  }

  @Test
  void anImpersonatorUsesADifferentPassword() {
    Operation pry = new Operation("pry", "c0/p2", Map.of("user", "p1", "by", "name"));
    ScriptedSession session = new ScriptedSession(DONE, DONE, REFUSED);
    assertThat(found(pry, session)).isEqualTo("refused");
    assertThat(session.requests.get(1)).isEqualTo(new Request.Prove("p2", "p1"));
  }

  @Test
  void aLostReplyIsUnknownAndOtherErrorsFail() {
    Operation write = operation("write", "c0/p1");
    assertThat(Replies.outcome("access", write, DONE, LOST)).isInstanceOf(Outcome.Info.class);
    assertThat(Replies.outcome("access", write, DONE, UNSENT)).isInstanceOf(Outcome.Fail.class);
    assertThat(Replies.outcome("access", write, DONE, OTHER)).isInstanceOf(Outcome.Fail.class);
    assertThat(Replies.outcome("access", write, UNSENT)).isInstanceOf(Outcome.Fail.class);
  }
}
