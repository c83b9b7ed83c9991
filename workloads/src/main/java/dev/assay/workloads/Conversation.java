package dev.assay.workloads;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.assay.checker.history.Hint;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a client as a series of requests, of which at most the last one changes
 * anything. So a request that only looks may fail in any way: then nothing was done. What several
 * requests at once amount to is decided by the caller of {@link #ask}.
 */
final class Conversation {
  /** The error when others come first each time. */
  static final String CONTENDED = "contended";

  /** A write on a node that comes into being meanwhile is tried again; that happens once. */
  private static final int MOST_WRITES = 3;

  private static final int MOST_UPDATES = 5;

  /** Of nodes that are there for their name or their children. */
  static final byte[] NOTHING = {};

  private final Coordination session;
  private final Consumer<Outcome> completion;

  Conversation(Coordination session, Consumer<Outcome> completion) {
    this.session = session;
    this.completion = completion;
  }

  /** The session's name, as {@link Coordination#session} has it. */
  String session() {
    return session.session();
  }

  boolean tellsBeforeAnswers() {
    return session.tellsBeforeAnswers();
  }

  /** Asks for something, and hands on whatever is answered. */
  void ask(Request request, Consumer<Reply> next) {
    session.submit(request, next);
  }

  /** Asks for something that changes nothing; only a definite answer goes on. */
  void look(Request request, Consumer<Reply> next) {
    submit(request, this::fail, reason -> fail("nothing was seen: " + reason), next);
  }

  /** Asks for a change; only a definite answer goes on. */
  void change(Request request, Consumer<Reply> next) {
    submit(request, this::fail, this::unknown, next);
  }

  /**
   * Asks for a change, where the client knows what the operation may have done; only a definite
   * answer goes on.
   */
  void change(Request request, Object maybe, Consumer<Reply> next) {
    submit(request, this::fail, reason -> unknown(reason, maybe), next);
  }

  /**
   * Asks for a change.
   *
   * @param what its name, where it is refused otherwise
   * @param refused what follows from the refusals that are to be expected
   */
  void change(
      Request request, String what, Consumer<Reply.Done> done, Map<Refusal, Runnable> refused) {
    change(request, expect(Reply.Done.class, done, refused, reply -> unexpected(what, reply)));
  }

  /**
   * A handler that dispatches on the reply.
   *
   * @param expected receives a reply of this type
   * @param refused what to do for each expected refusal
   * @param other receives every other reply
   */
  static <R extends Reply> Consumer<Reply> expect(
      Class<R> type, Consumer<R> expected, Map<Refusal, Runnable> refused, Consumer<Reply> other) {
    return reply -> {
      Runnable handler = reply instanceof Reply.Refused(Refusal why) ? refused.get(why) : null;
      if (type.isInstance(reply)) {
        expected.accept(type.cast(reply));
      } else if (handler != null) {
        handler.run();
      } else {
        other.accept(reply);
      }
    };
  }

  /**
   * Sends a request that changes nothing, on a node that may be absent.
   *
   * @param what the request's name in the error for any other reply
   */
  <R extends Reply> void look(
      Request request, String what, Class<R> type, Consumer<R> present, Runnable absent) {
    Map<Refusal, Runnable> refused = Map.of(Refusal.NO_NODE, absent);
    look(request, expect(type, present, refused, reply -> unexpected(what, reply)));
  }

  /** As {@link #look}, but any other reply fails the operation with {@code error} as prefix. */
  private <R extends Reply> void get(
      Request request, String error, Class<R> type, Consumer<R> present, Runnable absent) {
    Map<Refusal, Runnable> refused = Map.of(Refusal.NO_NODE, absent);
    look(request, expect(type, present, refused, reply -> fail(error + " " + reply)));
  }

  /** As {@link #change}, which is all that the operation does. */
  void change(Request request, String what, Map<Refusal, Runnable> refused) {
    change(request, what, this::done, refused);
  }

  private void done(Reply.Done done) {
    ok(null, done.zxid());
  }

  /** Creates a node, and its folder if that is missing. */
  void create(String path, byte[] data, Mode mode, String what, Consumer<Reply.Done> done) {
    Request node = new Request.Create(path, data, mode);
    String folder = path.substring(0, path.lastIndexOf('/'));
    Runnable again = () -> change(node, what, done, Map.of());
    change(node, what, done, Map.of(Refusal.NO_NODE, () -> folder(folder, again)));
  }

  /** The same as a whole operation. */
  void create(String path, byte[] data, Mode mode, String what) {
    create(path, data, mode, what, this::done);
  }

  /** Deletes a node as a whole operation, which fails with {@code gone} if there is none. */
  void delete(String path, String what, String gone) {
    Request delete = new Request.Delete(path, TreeWorkload.ANY_VERSION);
    change(delete, what, Map.of(Refusal.NO_NODE, () -> fail(gone)));
  }

  /** Sets a node, which comes into being with its first write. */
  void put(String path, byte[] data, String what, Consumer<Reply.Done> done) {
    put(path, data, what, done, MOST_WRITES);
  }

  /** Every attempt before was refused for certain, so that at most one of them takes effect. */
  private void put(String path, byte[] data, String what, Consumer<Reply.Done> done, int attempts) {
    Runnable again = () -> put(path, data, what, done, attempts - 1);
    Runnable create =
        () ->
            change(
                new Request.Create(path, data, Mode.PERSISTENT),
                "the first " + what,
                done,
                attempts > 1 ? Map.of(Refusal.NODE_EXISTS, again) : Map.of());
    Request set = new Request.SetData(path, data, TreeWorkload.ANY_VERSION);
    change(set, "the " + what, done, Map.of(Refusal.NO_NODE, create));
  }

  /** As {@link #put}, which is all that the operation does. */
  void put(String path, byte[] data, String what) {
    put(path, data, what, this::done);
  }

  /**
   * Replaces a node's text under the condition of its version. After a refusal this starts over,
   * now with a {@code sync}; after an indefinite reply it does not.
   *
   * @param what the change's name
   * @param read the beginning of the error when the node holds something else
   * @param first the text for a node that is absent
   * @param next the new text; empty if the node holds something else
   */
  void update(
      String path,
      String what,
      String read,
      String first,
      Function<String, Optional<String>> next) {
    rewrite(path, what, read, first, next, MOST_UPDATES);
  }

  /** Every earlier attempt was definitely refused, so at most one takes effect. */
  private void rewrite(
      String path,
      String what,
      String read,
      String first,
      Function<String, Optional<String>> next,
      int attempts) {
    Runnable again = () -> sync(path, () -> rewrite(path, what, read, first, next, attempts - 1));
    Map<Refusal, Runnable> refused = overtaken(attempts > 1 ? again : () -> fail(CONTENDED));
    Consumer<Request> write = request -> change(request, what, refused);
    read(
        path,
        read,
        data ->
            next.apply(new String(data.data(), US_ASCII))
                .map(text -> new Request.SetData(path, text.getBytes(US_ASCII), data.version()))
                .ifPresentOrElse(write, () -> fail(read + " " + NumberText.shown(data.data()))),
        () -> write.accept(new Request.Create(path, first.getBytes(US_ASCII), Mode.PERSISTENT)));
  }

  /**
   * Reads a node.
   *
   * @param error the beginning of what is said of another answer
   */
  void read(String path, String error, Consumer<Reply.Data> present, Runnable absent) {
    get(new Request.GetData(path), error, Reply.Data.class, present, absent);
  }

  /** Completes with what a node holds, or with what stands for one that is absent. */
  void value(String path, Function<byte[], Object> shown, Object absent) {
    read(
        path,
        "the read was answered by",
        data -> ok(shown.apply(data.data()), data.zxid()),
        () -> ok(absent, null));
  }

  /** Reads the names of a folder's nodes; {@code error} as in {@link #read}. */
  void names(String folder, String error, Consumer<List<String>> present, Runnable absent) {
    Request list = new Request.GetChildren(folder);
    get(list, error, Reply.Names.class, reply -> present.accept(reply.names()), absent);
  }

  /** As {@link #names} of a folder that must be there. */
  void names(String folder, String error, Consumer<List<String>> present) {
    Reply absent = new Reply.Refused(Refusal.NO_NODE);
    names(folder, error, present, () -> fail(error + " " + absent));
  }

  /**
   * Asks for what changes nothing, after something was changed: without a definite answer the
   * outcome of the operation is unknown.
   */
  void confirm(Request request, Consumer<Reply> next) {
    Consumer<String> lost = reason -> unknown("it was done, but then: " + reason);
    submit(request, lost, lost, next);
  }

  private void submit(
      Request request, Consumer<String> notDone, Consumer<String> unknown, Consumer<Reply> next) {
    session.submit(
        request,
        reply -> {
          switch (reply) {
            case Reply.NotDone(String reason) -> notDone.accept(reason);
            case Reply.Unknown(String reason) -> unknown.accept(reason);
            case Reply.Done _, Reply.Data _, Reply.Names _, Reply.Refused _ -> next.accept(reply);
          }
        });
  }

  /** Brings the session up to date, so that its next plain read is linearizable. */
  void sync(String path, Runnable next) {
    // The path may not exist yet; only the request's place in the order matters.
    look(new Request.Sync(path), "sync", Reply.Done.class, _ -> next.run(), next);
  }

  /** Creates a folder if it is not there. */
  void folder(String path, Runnable next) {
    Request create = new Request.Create(path, NOTHING, Mode.PERSISTENT);
    change(create, "create " + path, _ -> next.run(), Map.of(Refusal.NODE_EXISTS, next));
  }

  /** What follows when another client has changed or created the node first. */
  static Map<Refusal, Runnable> overtaken(Runnable next) {
    return Maps.with(Map.of(Refusal.BAD_VERSION, next), Refusal.NODE_EXISTS, next);
  }

  void ok(@Nullable Object value, @Nullable String zxid) {
    completion.accept(
        new Outcome.Ok(value, zxid == null ? null : new Hint("zxid", "system", zxid)));
  }

  void fail(String error) {
    completion.accept(new Outcome.Fail(error));
  }

  void unknown(String error) {
    completion.accept(new Outcome.Info(error));
  }

  /** Whether the operation has done this is unknown. */
  void unknown(String error, Object value) {
    completion.accept(new Outcome.Info(error, value));
  }

  /** An answer that this request cannot have. A refusal at least says that nothing was done. */
  void unexpected(String request, Reply reply) {
    if (reply instanceof Reply.Refused(Refusal refusal)) {
      fail(request + " was refused: " + refusal);
    } else {
      unknown(request + " was answered by " + reply);
    }
  }
}
