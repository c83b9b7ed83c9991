package dev.assay.ring.request;

import dev.assay.ring.request.Changes.Outcome;
import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.Code;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies the ACL of {@code /} to the keys of all ensembles. Only the first ensemble stores that
 * ACL, so it checks a dry run of the create or delete, in the client's own session.
 */
public final class RootAcl {
  /** A dry run ends in one of these only after the ACL has permitted it. */
  private static final List<Integer> PERMITTED =
      Stream.of(Code.NODE_EXISTS, Code.NO_NODE, Code.BAD_VERSION, Code.NOT_EMPTY)
          .map(Code::number)
          .toList();

  private RootAcl() {}

  /** The first part of a request that the first ensemble has refused. */
  public record Refusal(Asked.Part part, int error) {
    /** The multi with a failing check before that part: an earlier part may still fail first. */
    public Asked failing(Asked multi) {
      byte[] frame = multi.frame();
      int at = part.from() - Frames.MULTI_HEADER;
      byte[] check = Changes.failingCheck(new ByteWriter()).toBytes();
      byte[] rest = Arrays.copyOfRange(frame, at, frame.length);
      return Asked.read(Frames.joined(Arrays.copyOf(frame, at), check, 0, check.length, rest));
    }

    /** Converts the reply to {@link #failing} into the reply to the client's multi. */
    public byte[] reported(byte[] reply) {
      if (Frames.error(reply) != 0) {
        return reply;
      }
      int at = Frames.REPLY_HEADER + part.index() * Frames.FAILED_PART;
      int end = at + Frames.FAILED_PART;
      byte[] own = Frames.joined(Arrays.copyOf(reply, at), reply, end, reply.length);
      if (Outcome.of(Answer.of(reply)).part() == part.index()) {
        ByteBuffer.wrap(own).putInt(end - Long.BYTES, error).putInt(end - Integer.BYTES, error);
      }
      return own;
    }
  }

  /** Asks the first ensemble about the parts {@link Asked#atTop}; empty if it permits them. */
  public static CompletableFuture<Optional<Refusal>> refusal(
      Asked asked, Function<byte[], CompletableFuture<byte[]>> first) {
    CompletableFuture<Optional<Refusal>> found =
        CompletableFuture.completedFuture(Optional.empty());
    for (Asked.Part part : asked.atTop()) {
      found =
          found.thenCombine(
              first.apply(dryRun(asked.frame(), part)),
              (earlier, reply) -> earlier.or(() -> refusal(part, Outcome.of(Answer.of(reply)))));
    }
    return found;
  }

  private static Optional<Refusal> refusal(Asked.Part part, Outcome outcome) {
    return outcome.part() == 1 || PERMITTED.contains(outcome.error())
        ? Optional.empty()
        : Optional.of(new Refusal(part, outcome.error()));
  }

  /** The part without its data, in a multi that fails at its end. */
  private static byte[] dryRun(byte[] frame, Asked.Part part) {
    ByteReader in = new ByteReader(Arrays.copyOfRange(frame, part.from(), frame.length));
    Changes changes = new Changes();
    String path = Frames.text(in);
    // A node that always exists, so that a full ensemble does not refuse the dry run.
    ByteWriter out =
        changes.part(part.operation(), part.operation().creates() ? "/zookeeper" : path);
    if (part.operation().creates()) {
      in.nullable();
      int entries = Frames.count(in);
      out.nullable(null).int32(entries);
      for (int left = entries; left > 0; left--) {
        out.int32(in.int32()).nullable(in.nullable()).nullable(in.nullable());
      }
    }
    // The flags of a create, or the version of a delete.
    out.int32(in.int32());
    if (part.operation() == Operation.CREATE_TTL) {
      out.int64(in.int64());
    }
    return changes.dryRun();
  }

  /** An event about the children of {@code /}, or no bytes if the client may not read them. */
  public static CompletableFuture<byte[]> ifReadable(
      byte[] event, Function<byte[], CompletableFuture<byte[]>> first) {
    var _ = first.apply(OwnRequests.sync("/"));
    return first
        .apply(OwnRequests.exists("/"))
        .thenApply(reply -> Frames.error(reply) == Code.NO_AUTH.number() ? new byte[0] : event);
  }
}
