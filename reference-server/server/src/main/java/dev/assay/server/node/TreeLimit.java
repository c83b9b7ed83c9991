package dev.assay.server.node;

import dev.assay.server.env.Env;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the tree within the heap. The leader replaces a request that would grow it beyond the limit
 * by a refusal before it is ordered, so all replicas agree, whatever their own limit.
 */
final class TreeLimit {
  /** The most that a request adds, as a multiple of its size; set by the smallest znode. */
  private static final int MOST_GROWTH = 8;

  private static final String RING = "/zookeeper/ring/";

  private final Env env;
  private final long most;

  /** The possible growth of each ordered but unapplied request. */
  private final ArrayDeque<Long> ordered = new ArrayDeque<>();

  private long orderedBytes;
  private boolean full;

  TreeLimit(Env env, long mostBytes) {
    this.env = env;
    this.most = mostBytes;
  }

  /** On the leader: returns the draft envelope, or the draft of its refusal. */
  byte[] admitted(byte[] draft, State state) {
    long room = most - state.footprint() - orderedBytes;
    long growth = (long) MOST_GROWTH * draft.length;
    byte[] result = draft;
    // The rough bound saves decoding, but must not add up to a false refusal.
    if ((growth > room || orderedBytes + growth > most / 16) && state.full()) {
      Envelope envelope = EnvelopeCodec.decode(draft);
      List<Request.Single> parts = parts(envelope.request());
      growth = Math.max(0, parts.stream().mapToLong(state::growth).sum());
      if (growth > 0
          && growth > room + (parts.stream().allMatch(TreeLimit::ofRing) ? most / 16 : 0)) {
        result = refusal(envelope, parts, state);
        growth = 0;
        if (!full) {
          env.trace("tree-full", state.footprint());
        }
        full = true;
      }
    }
    full &= room < most / 8;
    ordered.add(growth);
    orderedBytes += growth;
    return result;
  }

  /** Ring znodes have a reserve: a full ensemble must admit sessions and hand over keys. */
  private static boolean ofRing(Request.Single part) {
    return switch (part) {
      case Request.Create create ->
          create.path().startsWith(RING) || create.path().equals("/zookeeper");
      case Request.SetData set -> set.path().startsWith(RING);
      case Request.Import _, Request.SetAcl _ -> false;
      default -> true;
    };
  }

  private static List<Request.Single> parts(Request request) {
    return switch (request) {
      case Request.Multi multi -> multi.requests();
      case Request.Single single -> List.of(single);
      default -> List.of();
    };
  }

  /** Uses the error for oversized data, since clients before ZooKeeper 3.7 know no other. */
  private static byte[] refusal(Envelope of, List<Request.Single> parts, State state) {
    Request.Refused refused = new Request.Refused(Code.BAD_ARGUMENTS);
    List<Request.Single> rest = new ArrayList<>(parts);
    rest.replaceAll(part -> state.growth(part) > 0 ? refused : part);
    Request request = of.request() instanceof Request.Multi ? new Request.Multi(rest) : refused;
    return EnvelopeCodec.draft(
        new Envelope(of.session(), of.attachment(), of.sequence(), of.identities(), 0, 0, request),
        state.level());
  }

  /** The oldest ordered request was applied. */
  void applied() {
    orderedBytes -= ordered.isEmpty() ? 0 : ordered.remove();
  }

  /** This node has stopped leading. */
  void clear() {
    ordered.clear();
    orderedBytes = 0;
  }
}
