package dev.assay.systems.etcd;

import com.google.protobuf.MessageLite;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of the workload {@code revisions} on one member. Nothing is resent, and a member
 * that stalls keeps the watch stream. Used by one thread at a time.
 */
final class RevisionClient implements OperationClient {
  static final Set<String> OPERATIONS =
      Set.of("put", "delete", "txn-if", "range", "watch", "unwatch", "progress", "messages");

  private static final AnswerTimeout CONNECT = new AnswerTimeout(1_000);
  private static final AnswerTimeout ANSWER = new AnswerTimeout(2_500);

  private final Supplier<RawConnection> connector;
  private volatile @Nullable RawConnection connection;
  private final boolean foreign;
  private @Nullable WatchStream stream;

  RevisionClient(Supplier<RawConnection> connector, boolean foreign) {
    this.foreign = foreign;
    this.connector = connector;
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, InterruptedException {
    Map<?, ?> fields = value instanceof Map<?, ?> map ? map : Map.of();
    long number = value instanceof Long given ? given : 0;
    switch (f) {
      case "put" -> {
        long size = fields.get("size") instanceof Long given ? given : 0;
        var request = RevisionMessages.put(key, fields.get("value"), size);
        return RevisionMessages.of(PutResponse.parseFrom(ask("KV/Put", request)));
      }
      case "delete" -> {
        byte[] answer = ask("KV/DeleteRange", RevisionMessages.delete(key));
        return RevisionMessages.of(DeleteRangeResponse.parseFrom(answer));
      }
      case "txn-if" -> {
        byte[] answer = ask("KV/Txn", RevisionMessages.transaction(key, fields));
        return RevisionMessages.of(TxnResponse.parseFrom(answer));
      }
      case "range" -> {
        return RevisionMessages.of(RangeResponse.parseFrom(read(key, number)));
      }
      case "messages" -> {
        return messages(number);
      }
      case "watch" ->
          stream()
              .watch(
                  (Long) Objects.requireNonNull(fields.get("watch")),
                  RevisionMessages.watch(key, fields));
      case "unwatch" -> stream().unwatch(number);
      case "progress" -> stream().progress();
      default -> throw new NotDoneException("etcd's client has no operation " + f);
    }
    return null;
  }

  /** A new connection must first answer a local read, so a write to a dead member is never sent. */
  private RawConnection connected() throws NotDoneException, InterruptedException {
    RawConnection current = connection;
    if (current != null) {
      return current;
    }
    RawConnection opened = connector.get();
    connection = opened;
    try {
      var _ = CONNECT.await(opened.call("KV/Range", RevisionMessages.LOCAL_READ));
      return opened;
    } catch (TimeoutException | ExecutionException e) {
      close();
      throw new NotDoneException("not connected: " + ErrorText.message(e), false);
    }
  }

  private byte[] ask(String method, MessageLite request) throws IOException, InterruptedException {
    try {
      return ANSWER.await(connected().call(method, request));
    } catch (TimeoutException _) {
      throw new IOException("no answer in time");
    } catch (ExecutionException e) {
      if (ErrorMeanings.of(e) instanceof Reply.NotDone(String reason)) {
        boolean compacted = reason.endsWith("revision has been compacted");
        throw new NotDoneException(compacted ? "compacted" : reason, compacted);
      }
      String error = ErrorText.message(Objects.requireNonNullElse(e.getCause(), e));
      if (!error.contains("etcdserver: ")) {
        close();
      }
      throw new IOException(error, e);
    }
  }

  private byte[] read(String prefix, long at) throws NotDoneException, InterruptedException {
    try {
      return ask("KV/Range", RevisionMessages.range(prefix, at));
    } catch (NotDoneException refused) {
      throw refused;
    } catch (IOException e) {
      throw new NotDoneException("the read has no result: " + e.getMessage(), false);
    }
  }

  /** A stream that has ended stays until {@link #messages} has reported that. */
  private WatchStream stream() throws NotDoneException, InterruptedException {
    if (stream == null) {
      stream = new WatchStream(connected().open("Watch/Watch"), !foreign);
    }
    return stream;
  }

  private List<Object> messages(long most) throws IOException {
    List<Object> messages = new ArrayList<>();
    while (stream != null && messages.size() < most) {
      WatchResponse message = stream.poll();
      if (message != null) {
        messages.addAll(RevisionMessages.of(message));
      } else if (stream.isOver()) {
        messages.add(Map.of("closed", true));
        stream = null;
        close();
      } else {
        break;
      }
    }
    return messages;
  }

  @Override
  public void close() {
    RawConnection current = connection;
    connection = null;
    if (current != null) {
      current.close();
    }
  }
}
