package dev.assay.core.plan;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.view.ClientView;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stands for the clients that a fault of clients hits. They are chosen when the fault is due. */
public enum ClientRole {
  HOLDER("a client that holds a lock or leads"),
  WAITER("a client that waits for a lock"),
  /** The fault strikes while that request is under way. So it does for the next role. */
  ACQUIRER("the next client that asks for a free lock"),
  RELEASER("the next client that releases a lock"),
  CLIENT("a client"),
  ALL("all clients");

  /** The pattern of the roles that stand for no node. */
  public static final String OWN_FORM = "holder|waiter|acquirer|releaser|client";

  private final String text;

  ClientRole(String text) {
    this.text = text;
  }

  /** The role that a stored fault names; {@link #CLIENT} if it names none. */
  public static ClientRole of(PlannedFault stored) {
    return among(stored.texts(PlanCodec.ROLES));
  }

  public static ClientRole among(List<String> words) {
    return Stream.of(values()).filter(it -> words.contains(it.word())).findFirst().orElse(CLIENT);
  }

  /** Whether it depends on the state of a lock, so that there may be no such client. */
  public boolean isOfLock() {
    return this != CLIENT && this != ALL;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A noun phrase for readers. */
  public String text() {
    return text;
  }

  /** The clients that have the role now. {@code latest} is the entry that was just written. */
  List<Integer> clients(ClientView view, @Nullable Entry latest) {
    return switch (this) {
      case HOLDER -> view.locks().holders();
      case WAITER -> view.locks().waiters();
      case CLIENT, ALL -> IntStream.range(0, view.count()).boxed().toList();
      case ACQUIRER, RELEASER ->
          latest != null
                  && latest.actor() instanceof Actor.Client(int it, _)
                  && begins(latest, view)
              ? List.of(it % view.count())
              : List.of();
    };
  }

  private boolean begins(Entry entry, ClientView view) {
    return entry.type() == EntryType.INVOKE
        && (this == RELEASER
            ? LockStates.RELEASES.contains(entry.f())
            : LockStates.REQUESTS.contains(entry.f()) && !view.locks().isFull(entry));
  }
}
