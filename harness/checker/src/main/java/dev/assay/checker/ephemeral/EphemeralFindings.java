package dev.assay.checker.ephemeral;

import dev.assay.checker.ephemeral.SessionLives.SessionLife;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Story;
import dev.assay.checker.verdict.Words;
import org.jspecify.annotations.Nullable;

/** Builds the explanations of ephemeral-node violations. */
record EphemeralFindings(Terms terms) {
  private static final String AFTER = ", which began after that,";

  Story vanished(Node node, OperationRecord list, OperationRecord sign) {
    return owned(
            node,
            "%s %s is missing from %s, though its session %s was alive after that",
            name(list),
            sign.session())
        .then("Then let %s begin.", name(list))
        .then(
            "Then let the same session %s %s, from %s to %s, acknowledged: it lived.",
            sign.session(), does(sign), Words.begin(sign), Words.end(sign))
        .then("However, the list does not show it, which had to be there.")
        .known(sign, "the session %s is alive", sign.session())
        .broken(list, "%s must be in it, and is not", node.id());
  }

  private String does(OperationRecord sign) {
    if (sign.invoke().f().equals(terms.own())) {
      return terms.doesOwn() + " " + sign.invoke().value();
    }
    return sign.invoke().f().equals(terms.list())
        ? "list the %ss".formatted(terms.noun())
        : "take a %s away".formatted(terms.noun());
  }

  Story survivesDropping(Node node, OperationRecord drop, OperationRecord list) {
    return stillShown(
        node,
        list,
        AFTER,
        survivor(node, list, "though it had been taken away before")
            .then("Then let it be taken away, confirmed at %s.", Words.end(drop))
            .known(drop, "taken away: %s is gone", node.id()));
  }

  Story survivesLeaving(Node node, OperationRecord leave, OperationRecord list) {
    return stillShown(
        node,
        list,
        AFTER,
        survivor(node, list, "though its session had been ended before")
            .then("Then let the session leave, confirmed at %s.", Words.end(leave))
            .known(leave, "the session is over: %s is gone", node.id()));
  }

  Story survivesExpiry(Node node, Entry expired, OperationRecord list) {
    return stillShown(
        node,
        list,
        AFTER,
        survivor(node, list, "though a server had said that its session had expired")
            .then(
                "Then let a server tell the client, at %s, that the session has expired.",
                expired.moment())
            .known(expired, "the session is over: %s is gone", node.id()));
  }

  /** A node outlived its client's exit ({@code gone}) and the recovery ({@code serving}). */
  Story survivesTheEnd(
      Node node, Entry gone, Entry serving, long allowedMillis, OperationRecord list) {
    return stillShown(
        node,
        list,
        "",
        survivor(node, list, "long after its client had gone")
            .then(
                "Then let its client be gone at %s, and the system serve from %s on.",
                gone.moment(), serving.moment())
            .then("Then the session had %d ms to end (twice its timeout, and 3 s).", allowedMillis)
            .known(gone, "its client is gone")
            .known(serving, "%s is gone within %d ms", node.id(), allowedMillis));
  }

  /** Begins the explanation of a node that a list shows after its end. */
  private Story survivor(Node node, OperationRecord list, String though) {
    return owned(node, "%s %s is in %s, %s", name(list), though);
  }

  /** Ends the explanation of a surviving node. */
  private static Story stillShown(Node node, OperationRecord list, String when, Story story) {
    return story
        .then("However, %s%s still shows it.", name(list), when)
        .broken(list, "%s must be gone, and is in it", node.id());
  }

  Story expiredEarly(SessionLife life, OperationRecord own, Entry expired) {
    long millis = (expired.time() - own.invoke().time()) / 1_000_000;
    long timeout = life.timeoutMillis;
    return Story.of(
            "session %s expired %d ms after it had shown a sign of life; its timeout is %d ms",
            life.name, millis, timeout)
        .then(
            "Let session %s, whose timeout is %d ms, ask at %s to %s %s, acknowledged.",
            life.name, timeout, Words.begin(own), terms.doesOwn(), own.invoke().value())
        .then(
            "However, it learned at %s, %d ms later, that it had expired.",
            expired.moment(), millis)
        .known(own, "the session lives for %d ms", timeout)
        .broken(expired, "over after %d ms", millis);
  }

  /** Begins an explanation with a node and its owner. */
  private Story owned(Node node, String sentence, String list, @Nullable String more) {
    OperationRecord own = node.own();
    String session = node.session();
    String end =
        switch (own.outcome()) {
          case OK -> "acknowledged at " + Words.end(own);
          case FAIL -> "begun at %s, which failed".formatted(Words.begin(own));
          case INFO, INVOKE, EVENT ->
              "begun at %s, with unknown outcome".formatted(Words.begin(own));
        };
    return Story.of(sentence, terms.noun(), node.id(), list, more)
        .then(
            "Let session %s %s %s (process %s), %s.",
            session == null ? "of process " + own.invoke().actor() : session,
            terms.doesOwn(),
            node.id(),
            own.invoke().actor(),
            end)
        .known(
            own,
            "%s %s there while its session lives",
            node.id(),
            node.acknowledged() ? "is" : "may be");
  }

  private static String name(OperationRecord list) {
    return "the list by %s %s".formatted(Words.who(list), Words.when(list));
  }
}
