package dev.assay.systems.etcd;

import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Response;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Executes each request as one atomic etcd transaction. A sequential create is retried if another
 * client took the number, since the failed transaction had no effect. Reads are linearizable, so
 * sync is a no-op. Delete does not check for children: etcd's client has no such condition.
 */
record TransactionCalls(KV keys, AnswerTimeout patience, SessionWatches watching) {
  private static final int TRIES = 20;

  /** Executes any request except session control, under the session's lease. */
  Reply call(Request request, long lease)
      throws ExecutionException, TimeoutException, InterruptedException {
    return switch (request) {
      case Request.Create(String path, byte[] data, Mode mode, boolean _) ->
          switch (mode) {
            case CONTAINER, TTL -> new Reply.NotDone("etcd has no container or TTL nodes");
            case PERSISTENT -> create(path, data, 0);
            case EPHEMERAL -> create(path, data, lease);
            case PERSISTENT_SEQUENTIAL -> createNext(path, data, 0);
            case EPHEMERAL_SEQUENTIAL -> createNext(path, data, lease);
          };
      case Request.Delete(String path, int version) -> ifAt(path, version, TreeKeys.delete(path));
      case Request.SetData(String path, byte[] data, int version) ->
          ifAt(path, version, TreeKeys.change(path, data), TreeKeys.get(path));
      case Request.Check(String path, int version) -> ifAt(path, version);
      case Request.Multi(List<Request.Single> parts) -> multi(parts, lease);
      case Request.GetData(String path, boolean watch) -> data(path, watch);
      case Request.Exists(String path, boolean watch) -> exists(path, watch);
      case Request.GetChildren(String path, boolean watch) -> children(path, watch);
      case Request.Sync(String path) -> new Reply.Done(path, null, null);
      case Request.Listen _, Request.Prove _ -> new Reply.NotDone("not supported: " + request);
      case Request.Move _, Request.End _ ->
          throw new IllegalStateException("unexpected session request: " + request);
    };
  }

  private void watch(boolean asked, String path, boolean children, Response.Header header) {
    if (asked) {
      watching.set(new SessionWatches.Place(path, children), header.getRevision());
    }
  }

  private static List<Op> get(String path) {
    return List.of(TreeKeys.get(path));
  }

  private TxnResponse commit(List<Cmp> conditions, List<Op> then, List<Op> otherwise)
      throws ExecutionException, TimeoutException, InterruptedException {
    return patience.await(
        keys.txn()
            .If(conditions.toArray(Cmp[]::new))
            .Then(then.toArray(Op[]::new))
            .Else(otherwise.toArray(Op[]::new))
            .commit());
  }

  /** Sets no watch on an absent node. */
  private Reply data(String path, boolean watch)
      throws ExecutionException, TimeoutException, InterruptedException {
    GetResponse answer = patience.await(keys.get(TreeKeys.key(path)));
    watch(watch && TreeKeys.has(answer), path, false, answer.getHeader());
    return TreeKeys.data(answer);
  }

  private Reply exists(String path, boolean watch)
      throws ExecutionException, TimeoutException, InterruptedException {
    GetResponse answer = patience.await(keys.get(TreeKeys.key(path)));
    watch(watch, path, false, answer.getHeader());
    return TreeKeys.done(path, answer);
  }

  /** Executes operations if a node has a version. Their first read, if any, gives the stat. */
  private Reply ifAt(String path, int version, Op... then)
      throws ExecutionException, TimeoutException, InterruptedException {
    TxnResponse answer = commit(List.of(TreeKeys.at(path, version)), List.of(then), get(path));
    List<GetResponse> reads = answer.getGetResponses();
    if (answer.isSucceeded()) {
      return reads.isEmpty()
          ? new Reply.Done(path, null, null)
          : TreeKeys.done(path, reads.getFirst());
    }
    return TreeKeys.refused(TreeKeys.has(reads.getFirst()) ? Refusal.BAD_VERSION : Refusal.NO_NODE);
  }

  private Reply create(String path, byte[] data, long lease)
      throws ExecutionException, TimeoutException, InterruptedException {
    List<Cmp> conditions = withParent(TreeKeys.absent(path), TreeKeys.parent(path));
    List<Op> then = List.of(TreeKeys.put(TreeKeys.key(path), data, lease), TreeKeys.get(path));
    TxnResponse answer = commit(conditions, then, get(path));
    GetResponse there = answer.getGetResponses().getFirst();
    if (answer.isSucceeded()) {
      return TreeKeys.done(path, there);
    }
    return TreeKeys.refused(TreeKeys.has(there) ? Refusal.NODE_EXISTS : Refusal.NO_NODE);
  }

  private static List<Cmp> withParent(Cmp condition, String parent) {
    return parent.isEmpty() ? List.of(condition) : List.of(condition, TreeKeys.present(parent));
  }

  private Reply createNext(String path, byte[] data, long lease)
      throws ExecutionException, TimeoutException, InterruptedException {
    String parent = TreeKeys.parent(path);
    for (int attempt = 0; attempt < TRIES; attempt++) {
      GetResponse counter = patience.await(keys.get(TreeKeys.counter(parent)));
      KeyValue last = TreeKeys.has(counter) ? counter.getKvs().getFirst() : null;
      long number =
          last == null ? 0 : Long.parseLong(last.getValue().toString(StandardCharsets.UTF_8)) + 1;
      long revision = last == null ? 0 : last.getModRevision();
      String name = path + String.format(Locale.ROOT, "%010d", number);
      byte[] counted = Long.toString(number).getBytes(StandardCharsets.UTF_8);
      Cmp same = new Cmp(TreeKeys.counter(parent), Cmp.Op.EQUAL, CmpTarget.modRevision(revision));
      TxnResponse answer =
          commit(
              withParent(same, parent),
              List.of(
                  TreeKeys.put(TreeKeys.counter(parent), counted, 0),
                  TreeKeys.put(TreeKeys.key(name), data, lease),
                  TreeKeys.get(name)),
              get(parent));
      if (answer.isSucceeded()) {
        return TreeKeys.done(name, answer.getGetResponses().getFirst());
      }
      if (!parent.isEmpty() && !TreeKeys.has(answer.getGetResponses().getFirst())) {
        return TreeKeys.refused(Refusal.NO_NODE);
      }
    }
    return new Reply.NotDone("other clients took the next sequence number " + TRIES + " times");
  }

  /** On failure, the first part whose condition is false determines the error. */
  private Reply multi(List<Request.Single> parts, long lease)
      throws ExecutionException, TimeoutException, InterruptedException {
    List<Cmp> conditions = new ArrayList<>();
    List<Op> then = new ArrayList<>();
    List<Op> otherwise = new ArrayList<>();
    for (Request.Single part : parts) {
      switch (part) {
        case Request.Create(String path, byte[] data, Mode mode, boolean _) -> {
          conditions.add(TreeKeys.absent(path));
          then.add(TreeKeys.put(TreeKeys.key(path), data, mode == Mode.EPHEMERAL ? lease : 0));
          otherwise.add(TreeKeys.get(path));
        }
        case Request.Delete(String path, int version) -> {
          conditions.add(TreeKeys.at(path, version));
          then.add(TreeKeys.delete(path));
          otherwise.add(TreeKeys.get(path));
        }
        case Request.SetData(String path, byte[] data, int version) -> {
          conditions.add(TreeKeys.at(path, version));
          then.add(TreeKeys.change(path, data));
          then.add(TreeKeys.get(path));
          otherwise.add(TreeKeys.get(path));
        }
        case Request.Check(String path, int version) -> {
          conditions.add(TreeKeys.at(path, version));
          otherwise.add(TreeKeys.get(path));
        }
      }
    }
    TxnResponse answer = commit(conditions, then, otherwise);
    if (answer.isSucceeded()) {
      return answer.getGetResponses().isEmpty()
          ? new Reply.Done(null, null, null)
          : TreeKeys.done("", answer.getGetResponses().getFirst());
    }
    return broken(parts, answer);
  }

  private static Reply broken(List<Request.Single> parts, TxnResponse answer) {
    for (int index = 0; index < parts.size(); index++) {
      GetResponse there = answer.getGetResponses().get(index);
      int version =
          switch (parts.get(index)) {
            case Request.Create _ -> Integer.MIN_VALUE;
            case Request.Delete(String _, int wanted) -> wanted;
            case Request.SetData(String _, byte[] _, int wanted) -> wanted;
            case Request.Check(String _, int wanted) -> wanted;
          };
      boolean creates = version == Integer.MIN_VALUE;
      if (creates && TreeKeys.has(there)) {
        return TreeKeys.refused(Refusal.NODE_EXISTS);
      }
      if (!creates && !TreeKeys.has(there)) {
        return TreeKeys.refused(Refusal.NO_NODE);
      }
      if (!creates && version >= 0 && there.getKvs().getFirst().getVersion() != version + 1L) {
        return TreeKeys.refused(Refusal.BAD_VERSION);
      }
    }
    return TreeKeys.refused(Refusal.OTHER);
  }

  private Reply children(String path, boolean watch)
      throws ExecutionException, TimeoutException, InterruptedException {
    TxnResponse answer =
        commit(List.of(), List.of(TreeKeys.get(path), TreeKeys.below(path)), List.of());
    GetResponse parent = answer.getGetResponses().getFirst();
    if (!TreeKeys.has(parent)) {
      return TreeKeys.refused(Refusal.NO_NODE);
    }
    watch(watch, path, true, answer.getHeader());
    List<String> names = TreeKeys.names(path, answer.getGetResponses().get(1));
    return new Reply.Names(names, TreeKeys.folder(parent.getKvs().getFirst(), names.size()));
  }
}
