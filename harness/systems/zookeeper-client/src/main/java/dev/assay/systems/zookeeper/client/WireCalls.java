package dev.assay.systems.zookeeper.client;

import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Coordination.WatchKind;
import java.io.IOException;
import java.util.List;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.jspecify.annotations.Nullable;

/** A request as ZooKeeper's protocol has it, and how to read the body of its successful reply. */
record WireCalls(int type, @Nullable Record body, Decoder decoder) {
  interface Decoder {
    Reply read(InputArchive in) throws IOException;
  }

  static <T extends Record> T read(InputArchive in, T empty) throws IOException {
    empty.deserialize(in, "");
    return empty;
  }

  static WireCalls bare(int type, @Nullable Record body, @Nullable String path) {
    return new WireCalls(type, body, _ -> new Reply.Done(path, null, null));
  }

  static WireCalls of(Request request, boolean plainCreate) {
    return switch (request) {
      case Request.Create create -> create(create, plainCreate);
      case Request.Delete it -> bare(OpCode.delete, Calls.part(it).toRequestRecord(), it.path());
      case Request.SetData it ->
          withStat(OpCode.setData, Calls.part(it).toRequestRecord(), it.path());
      case Request.Check check -> multi(List.of(check));
      case Request.Multi(List<Request.Single> parts) -> multi(parts);
      case Request.Exists(String path, boolean watch) ->
          withStat(OpCode.exists, new ExistsRequest(path, watch), path);
      case Request.GetData(String path, boolean watch) ->
          new WireCalls(OpCode.getData, new GetDataRequest(path, watch), WireCalls::data);
      case Request.GetChildren(String path, boolean watch) ->
          new WireCalls(
              OpCode.getChildren2, new GetChildren2Request(path, watch), WireCalls::names);
      case Request.Sync(String path) -> bare(OpCode.sync, new SyncRequest(path), path);
      case Request.Listen(String path) ->
          bare(
              OpCode.addWatch,
              new AddWatchRequest(path, AddWatchMode.PERSISTENT_RECURSIVE.getMode()),
              path);
      case Request.Follow(String path) ->
          bare(OpCode.addWatch, new AddWatchRequest(path, AddWatchMode.PERSISTENT.getMode()), path);
      case Request.Unwatch(String path, WatchKind kind) ->
          bare(
              OpCode.removeWatches,
              new RemoveWatchesRequest(path, Calls.type(kind).getIntValue()),
              path);
      case Request.Prove _, Request.Move _, Request.End _ ->
          throw new IllegalStateException("unexpected session request: " + request);
    };
  }

  /** Throws {@link IllegalArgumentException} for a path that the library would not send. */
  static void validate(Request request) {
    switch (request) {
      case Request.Create it ->
          PathUtils.validatePath(
              it.path(),
              it.mode() == Mode.PERSISTENT_SEQUENTIAL || it.mode() == Mode.EPHEMERAL_SEQUENTIAL);
      case Request.Delete it -> PathUtils.validatePath(it.path());
      case Request.SetData it -> PathUtils.validatePath(it.path());
      case Request.GetData it -> PathUtils.validatePath(it.path());
      case Request.Exists it -> PathUtils.validatePath(it.path());
      case Request.GetChildren it -> PathUtils.validatePath(it.path());
      case Request.Sync it -> PathUtils.validatePath(it.path());
      case Request.Listen it -> PathUtils.validatePath(it.path());
      case Request.Follow it -> PathUtils.validatePath(it.path());
      case Request.Unwatch it -> PathUtils.validatePath(it.path());
      default -> {}
    }
  }

  private static WireCalls withStat(int type, Record body, String path) {
    return new WireCalls(
        type, body, in -> Calls.done(path, read(in, new ExistsResponse()).getStat()));
  }

  private static Reply data(InputArchive in) throws IOException {
    GetDataResponse answer = read(in, new GetDataResponse());
    return new Reply.Data(answer.getData(), ErrorMeanings.stat(answer.getStat()));
  }

  private static Reply names(InputArchive in) throws IOException {
    GetChildren2Response answer = read(in, new GetChildren2Response());
    return new Reply.Names(answer.getChildren(), ErrorMeanings.stat(answer.getStat()));
  }

  private static WireCalls create(Request.Create create, boolean plain) {
    Record body = Calls.part(create).toRequestRecord();
    if (plain && create.mode() != Mode.TTL && create.mode() != Mode.CONTAINER) {
      return new WireCalls(
          OpCode.create,
          body,
          in -> new Reply.Done(read(in, new CreateResponse()).getPath(), null, null));
    }
    int type =
        create.mode() == Mode.TTL
            ? OpCode.createTTL
            : create.mode() == Mode.CONTAINER ? OpCode.createContainer : OpCode.create2;
    return new WireCalls(
        type,
        body,
        in -> {
          Create2Response answer = read(in, new Create2Response());
          return Calls.done(answer.getPath(), answer.getStat());
        });
  }

  /** The header of a failed multi has no error. Its first failed part has. */
  private static WireCalls multi(List<Request.Single> parts) {
    List<Op> operations = parts.stream().map(Calls::part).toList();
    return new WireCalls(
        OpCode.multi,
        new MultiOperationRecord(operations),
        in -> {
          List<OpResult> results = read(in, new MultiResponse()).getResultList();
          int code =
              results.stream()
                  .mapToInt(result -> result instanceof OpResult.ErrorResult it ? it.getErr() : 0)
                  .filter(error -> error != 0)
                  .findFirst()
                  .orElse(0);
          return ErrorMeanings.reply(code, () -> Calls.done(results));
        });
  }
}
