package dev.assay.checker.ephemeral;

import dev.assay.checker.ephemeral.SessionLives.SessionLife;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Words;
import org.jspecify.annotations.Nullable;

/** Builds the explanations of ephemeral-node violations. */
record EphemeralFindings(Terms terms) {
  private static final String AFTER = ", which began later,";

  Explanation vanished(Node node, OperationRecord list, OperationRecord sign) {
    return owned(
            node,
            "%s %s is missing from %s, although the owning session %s was still alive afterwards",
            name(list),
            sign.session())
        .then("Then %s listed the %ss, %s.", Words.who(list), terms.noun(), Words.when(list))
        .then(
            "Then session %s asked to %s, from %s to %s; the request was acknowledged, so the"
                + " session was still alive.",
            sign.session(), does(sign), Words.begin(sign), Words.end(sign))
        .then("However, the listing omitted that session's %s %s.", terms.noun(), node.id())
        .known(sign, "the session %s is alive", sign.session())
        .broken(list, "%s is missing", node.id());
  }

  private String does(OperationRecord sign) {
    if (sign.f().equals(terms.own())) {
      return terms.doesOwn() + " " + sign.invoke().value();
    }
    return sign.f().equals(terms.list())
        ? "list the %ss".formatted(terms.noun())
        : "remove a %s".formatted(terms.noun());
  }

  Explanation survivesDropping(Node node, OperationRecord drop, OperationRecord list) {
    Explanation explanation =
        survivor(node, list, "although the %s had been removed".formatted(terms.noun()))
            .then(
                "Then %s %s was removed; the removal was confirmed at %s.",
                terms.noun(), node.id(), Words.end(drop))
            .known(drop, "removed: %s is gone", node.id());
    return stillShown(node, list, AFTER, explanation);
  }

  Explanation survivesLeaving(Node node, OperationRecord leave, OperationRecord list) {
    Explanation explanation =
        survivor(node, list, "although the owning session had been closed")
            .then("Then the session was closed; the close was confirmed at %s.", Words.end(leave))
            .known(leave, "the session has ended: %s is gone", node.id());
    return stillShown(node, list, AFTER, explanation);
  }

  Explanation survivesExpiry(Node node, Entry expired, OperationRecord list) {
    Explanation explanation =
        survivor(node, list, "although a server had reported the owning session as expired")
            .then(
                "Then a server notified the client at %s that the session had expired.",
                expired.moment())
            .known(expired, "the session has ended: %s is gone", node.id());
    return stillShown(node, list, AFTER, explanation);
  }

  /** A node outlived its client's exit ({@code gone}) and the recovery ({@code serving}). */
  Explanation survivesTheEnd(
      Node node, Entry gone, Entry serving, long allowedMillis, OperationRecord list) {
    Explanation explanation =
        survivor(node, list, "long after the client of the owning session had stopped")
            .then(
                "The session's client had stopped by %s, and the cluster was serving from %s on.",
                gone.moment(), serving.moment())
            .then(
                "The session had to expire within %d ms (twice its timeout, plus 3 s) of the later"
                    + " of these two times.",
                allowedMillis)
            .known(gone, "the session's client has stopped")
            .known(serving, "%s must be gone within %d ms", node.id(), allowedMillis);
    return stillShown(node, list, "", explanation);
  }

  /** Begins the explanation of a node that a list shows after its end. */
  private Explanation survivor(Node node, OperationRecord list, String though) {
    return owned(node, "%s %s still appears in %s, %s", name(list), though);
  }

  /** Ends the explanation of a surviving node. */
  private Explanation stillShown(
      Node node, OperationRecord list, String when, Explanation explanation) {
    return explanation
        .then("However, %s%s still showed %s %s.", name(list), when, terms.noun(), node.id())
        .broken(list, "%s is still listed", node.id());
  }

  Explanation expiredEarly(SessionLife life, OperationRecord own, Entry expired) {
    long millis = (expired.time() - own.invoke().time()) / 1_000_000;
    long timeout = life.timeoutMillis;
    return Explanation.of(
            "session %s expired only %d ms after it sent a successful request, but its timeout is"
                + " %d ms",
            life.name, millis, timeout)
        .then(
            "Session %s, whose timeout is %d ms, asked at %s to %s %s; the request was"
                + " acknowledged.",
            life.name, timeout, Words.begin(own), terms.doesOwn(), own.invoke().value())
        .then(
            "However, the client learned at %s, %d ms later, that the session had expired.",
            expired.moment(), millis)
        .known(own, "the session must last another %d ms", timeout)
        .broken(expired, "the session expired after %d ms", millis);
  }

  Explanation expiredAfterRenewal(SessionLife life, long millis, Entry expired) {
    return Explanation.of(
            "session %s expired only %d ms after a successful renewal, but its timeout is %d ms",
            life.name, millis, life.timeoutMillis)
        .then(
            "A server acknowledged a renewal of session %s, and so promised it another %d ms.",
            life.name, life.timeoutMillis)
        .then(
            "However, the client learned at %s, %d ms after it had sent that renewal, that the"
                + " session had expired.",
            expired.moment(), millis)
        .broken(expired, "the session expired after %d ms", millis);
  }

  /** Begins an explanation with a node and its owner. */
  private Explanation owned(Node node, String sentence, String list, @Nullable String more) {
    OperationRecord own = node.own();
    String session = node.session();
    String end =
        switch (own.outcome()) {
          case OK -> "was acknowledged at " + Words.end(own);
          case FAIL -> "began at %s and failed".formatted(Words.begin(own));
          case INFO, INVOKE, EVENT ->
              "began at %s, and its outcome is unknown".formatted(Words.begin(own));
        };
    return Explanation.of(sentence, terms.noun(), node.id(), list, more)
        .then(
            "Session %s (%s) asked to %s %s; the request %s.",
            session == null ? "of " + own.invoke().actor().name() : session,
            own.invoke().actor().name(),
            terms.doesOwn(),
            node.id(),
            end)
        .known(
            own,
            "%s %s %s present while its session is alive",
            terms.noun(),
            node.id(),
            node.acknowledged() ? "is" : "may be");
  }

  private static String name(OperationRecord list) {
    return "the listing by %s (%s)".formatted(Words.who(list), Words.when(list));
  }
}
