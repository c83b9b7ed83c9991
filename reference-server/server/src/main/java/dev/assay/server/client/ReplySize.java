package dev.assay.server.client;

import dev.assay.server.tree.Result;
import dev.assay.server.tree.Stat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A lower-bound estimate of a reply's size on the wire. {@code data} is the part that is sent from
 * the tree's own array instead of a copy; it was written at {@code position}.
 */
public record ReplySize(long bytes, byte @Nullable [] data, long position) {
  /** Data of at least this size is not copied. */
  public static final int SHARED_BYTES = 16 << 10;

  private static final int HEADER_BYTES = 16;

  public static ReplySize of(ClientReply reply) {
    return switch (reply) {
      case ClientReply.Answer answer -> of(answer.result());
      case ClientReply.WatchFired fired -> copied(fired.path().length());
      default -> copied(0);
    };
  }

  public static ReplySize of(Result result) {
    return switch (result) {
      case Result.Data(byte[] data, Stat stat) when data != null ->
          new ReplySize(
              HEADER_BYTES + data.length, data.length < SHARED_BYTES ? null : data, stat.mzxid());
      case Result.Children children -> texts(children.names());
      case Result.Ephemerals(List<String> paths) -> texts(paths);
      case Result.Identities(List<String> identities) -> texts(identities);
      case Result.Several(List<Result> results) -> parts(results);
      case Result.MultiDone(List<Result> results) -> parts(results);
      case Result.MultiFailed failed -> copied(13L * failed.codes().size());
      case Result.AclRead read -> copied(read.acl().bytes());
      case Result.Created created -> copied(created.path().length());
      case Result.Synced synced -> copied(synced.path().length());
      default -> copied(0);
    };
  }

  private static ReplySize texts(List<String> texts) {
    return copied(texts.stream().mapToLong(text -> Integer.BYTES + text.length()).sum());
  }

  private static ReplySize parts(List<Result> results) {
    return copied(results.stream().mapToLong(each -> of(each).bytes() - 7).sum());
  }

  /** A reply with a body of this size, none of which is shared. */
  public static ReplySize copied(long bytes) {
    return new ReplySize(HEADER_BYTES + bytes, null, 0);
  }
}
