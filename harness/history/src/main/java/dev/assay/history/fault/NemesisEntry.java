package dev.assay.history.fault;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;

/** What an entry of the nemesis means. Histories store a maintenance action like a fault. */
public enum NemesisEntry {
  INJECTING,
  /** The answer to an injection, which may have failed. */
  INJECTED,
  HEALING,
  HEALED,
  ACTING,
  /** An action has succeeded. */
  ACTED,
  /** An event, another actor's entry, an action's failure, or the pair that closes an action. */
  OTHER;

  public static NemesisEntry of(Entry entry) {
    if (!(entry.actor() instanceof Actor.Nemesis) || entry.type() == EntryType.EVENT) {
      return OTHER;
    }
    boolean asks = entry.type() == EntryType.INVOKE;
    boolean ends = FaultFields.END.equals(Events.fields(entry).get(FaultFields.PHASE));
    if (!ActionNames.isAction(entry.f())) {
      return ends ? (asks ? HEALING : HEALED) : (asks ? INJECTING : INJECTED);
    }
    boolean proven = Boolean.TRUE.equals(Events.fields(entry).get(FaultFields.PROVEN));
    return ends ? OTHER : asks ? ACTING : proven ? ACTED : OTHER;
  }

  /** An action may set off an election, so the time for a failover counts from these. */
  public boolean isOfAction() {
    return this == ACTING || this == ACTED;
  }
}
