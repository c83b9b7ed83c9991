package dev.assay.systems.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.assay.checker.history.Nil;
import dev.assay.core.system.Clients.TreeWorkload;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Translates between the operations of docs/reference/revisions.md and etcd's messages. */
final class RevisionMessages {
  /** The folder of all keys, for which a role needs permission. */
  private static final String TOP = TreeWorkload.TOP + "/";

  /** The field in which a client names its watch. The library's messages predate it. */
  private static final int WATCH_ID = 7;

  static final RangeRequest LOCAL_READ =
      RangeRequest.newBuilder().setKey(key("")).setSerializable(true).build();

  static final WatchRequest PROGRESS =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  private RevisionMessages() {}

  private static ByteString key(@Nullable Object key) {
    return ByteString.copyFromUtf8(TOP + key);
  }

  /** Keys consist of letters, digits and dashes, which all come before this character. */
  private static ByteString end(String prefix) {
    return key(prefix + "~");
  }

  /** Spaces pad the value to its size. */
  static PutRequest put(String key, @Nullable Object value, long size) {
    String text = value + " ".repeat((int) Math.max(0, size - String.valueOf(value).length()));
    return PutRequest.newBuilder().setKey(key(key)).setValue(ByteString.copyFromUtf8(text)).build();
  }

  static DeleteRangeRequest delete(String key) {
    return DeleteRangeRequest.newBuilder().setKey(key(key)).build();
  }

  static RangeRequest range(String prefix, long at) {
    return RangeRequest.newBuilder()
        .setKey(key(prefix))
        .setRangeEnd(end(prefix))
        .setRevision(at)
        .build();
  }

  static TxnRequest transaction(String key, Map<?, ?> fields) {
    Compare.Builder unchanged =
        Compare.newBuilder()
            .setKey(key(key))
            .setTarget(Compare.CompareTarget.MOD)
            .setResult(Compare.CompareResult.EQUAL)
            .setModRevision(field(Long.class, fields, "modified"));
    return TxnRequest.newBuilder()
        .addCompare(unchanged)
        .addAllSuccess(steps(field(List.class, fields, "then")))
        .addAllFailure(steps(field(List.class, fields, "else")))
        .build();
  }

  private static List<RequestOp> steps(List<?> steps) {
    List<RequestOp> all = new ArrayList<>();
    for (Object each : steps) {
      List<?> step = (List<?>) each;
      String key = step.get(1).toString();
      RequestOp.Builder request = RequestOp.newBuilder();
      switch (step.getFirst().toString()) {
        case "put" -> request.setRequestPut(put(key, step.getLast(), 0));
        case "delete" -> request.setRequestDeleteRange(delete(key));
        default -> request.setRequestRange(range(key, (Long) step.getLast()));
      }
      all.add(request.build());
    }
    return all;
  }

  static WatchRequest watch(String prefix, Map<?, ?> fields) {
    var id =
        UnknownFieldSet.Field.newBuilder().addVarint(field(Long.class, fields, "watch")).build();
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(key(prefix))
                .setRangeEnd(end(prefix))
                .setUnknownFields(UnknownFieldSet.newBuilder().addField(WATCH_ID, id).build())
                .setStartRevision(field(Long.class, fields, "from"))
                .setProgressNotify(field(Boolean.class, fields, "notify")))
        .build();
  }

  static WatchRequest unwatch(long id) {
    return WatchRequest.newBuilder()
        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
        .build();
  }

  private static <T> T field(Class<T> type, Map<?, ?> fields, String name) {
    return type.cast(Objects.requireNonNull(fields.get(name), name));
  }

  static Map<String, Object> of(PutResponse answer) {
    return Map.of("revision", answer.getHeader().getRevision());
  }

  static Map<String, Object> of(DeleteRangeResponse answer) {
    return Map.of("revision", answer.getHeader().getRevision(), "deleted", answer.getDeleted() > 0);
  }

  static Map<String, Object> of(RangeResponse answer) {
    return Map.of("revision", answer.getHeader().getRevision(), "items", items(answer));
  }

  static Map<String, Object> of(TxnResponse answer) {
    List<Object> results =
        answer.getResponsesList().stream().map(RevisionMessages::result).toList();
    long revision = answer.getHeader().getRevision();
    return Map.of("revision", revision, "succeeded", answer.getSucceeded(), "results", results);
  }

  private static Object result(ResponseOp step) {
    if (step.hasResponseDeleteRange()) {
      return step.getResponseDeleteRange().getDeleted() > 0;
    }
    return step.hasResponseRange() ? items(step.getResponseRange()) : Nil.NIL;
  }

  /** etcd rejects a watch in one response, which both creates and cancels it. */
  static List<Map<String, Object>> of(WatchResponse answer) {
    long id = answer.getWatchId();
    long revision = answer.getHeader().getRevision();
    if (answer.getCompactRevision() != 0) {
      return List.of(Map.of("watch", id, "compacted", answer.getCompactRevision()));
    }
    if (answer.getCanceled()) {
      return id <= 0 ? List.of() : List.of(Map.of("watch", id, "cancelled", true));
    }
    if (answer.getCreated()) {
      return List.of(Map.of("watch", id, "created", revision));
    }
    if (answer.getEventsCount() == 0) {
      return List.of(
          id < 0 ? Map.of("progress", revision) : Map.of("watch", id, "progress", revision));
    }
    List<Object> events =
        answer.getEventsList().stream()
            .map(event -> item(event.getKv(), event.getType() == Event.EventType.DELETE))
            .toList();
    return List.of(Map.of("watch", id, "events", events));
  }

  private static List<Object> items(RangeResponse answer) {
    return answer.getKvsList().stream().map(pair -> item(pair, false)).toList();
  }

  private static Object item(KeyValue pair, boolean deleted) {
    String key = pair.getKey().toStringUtf8();
    return List.of(
        key.startsWith(TOP) ? key.substring(TOP.length()) : key,
        deleted ? Nil.NIL : pair.getValue().toStringUtf8().stripTrailing(),
        pair.getModRevision());
  }
}
