package dev.assay.server.node;

import dev.assay.server.client.ClientRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A client's connection: new, opening (its session request is submitted), open, then ended.
 * Requests are queued while it is opening, during an election, or while memory is short.
 */
final class Connection {
  final long id;
  final long nonce;
  final byte[] password;

  /** Whether its next request waits for {@link ReplyMemory} or {@link AbandonedRequests}. */
  boolean waiting;

  /** Requests that could not be processed yet, in order. */
  final ArrayDeque<ClientRequest> early = new ArrayDeque<>();

  /** Unanswered requests, in order. */
  final ArrayDeque<PendingRequest> pending = new ArrayDeque<>();

  /** Writes that are submitted but not yet delivered, in order. */
  final ArrayDeque<PendingRequest.Write> submitted = new ArrayDeque<>();

  private List<String> identities;
  private long session;
  private long attachment;
  private long sequence;
  private int syncs;
  private int writesHeld;
  private boolean open;
  private boolean ended;

  /** The {@code nonce} identifies the request that creates or attaches the session. */
  Connection(long id, long nonce, byte[] password, List<String> identities) {
    this.identities = List.copyOf(identities);
    this.id = id;
    this.nonce = nonce;
    this.password = password;
  }

  /** The client's identities (scheme:id). */
  List<String> identities() {
    return identities;
  }

  /** Adds an authenticated identity. */
  void identify(String identity) {
    if (!identities.contains(identity)) {
      List<String> more = new ArrayList<>(identities);
      more.add(identity);
      identities = List.copyOf(more);
    }
  }

  long session() {
    return session;
  }

  long attachment() {
    return attachment;
  }

  boolean open() {
    return open;
  }

  boolean ended() {
    return ended;
  }

  void opened(long itsSession, long itsAttachment) {
    session = itsSession;
    attachment = itsAttachment;
    open = true;
  }

  void end() {
    ended = true;
    open = false;
    early.clear();
    pending.forEach(PendingRequest::abandon);
    pending.clear();
    submitted.clear();
    writesHeld = 0;
  }

  long nextSequence() {
    return sequence + 1;
  }

  void sequenceUsed() {
    sequence++;
  }

  void syncAdded() {
    syncs++;
  }

  void syncAnswered() {
    syncs--;
  }

  /** Whether a sync is unanswered. */
  boolean syncing() {
    return syncs > 0;
  }

  /** Adjusts the count of writes held back behind a sync. */
  void held(int more) {
    writesHeld += more;
  }

  boolean holding() {
    return writesHeld > 0;
  }

  /** The violated invariants, each as the end of a sentence about this connection. */
  List<String> miscounts() {
    List<String> found = new ArrayList<>();
    int waiting = 0;
    int held = 0;
    for (PendingRequest each : pending) {
      waiting += each instanceof PendingRequest.Sync ? 1 : 0;
      held += each instanceof PendingRequest.Write write && write.held() ? 1 : 0;
    }
    if (waiting != syncs || held != writesHeld) {
      found.add(
          " counts %s syncs and %s held-back writes, but has queued %s syncs and %s such writes"
              .formatted(syncs, writesHeld, waiting, held));
    }
    PendingRequest head = pending.peek();
    if (head != null && head.ready()) {
      found.add(" has a response that is ready but not sent");
    }
    if (submitted.stream().anyMatch(write -> write.sequence == 0 || write.ready())) {
      found.add(" waits for a write that already has a result or was never submitted");
    }
    return found;
  }
}
