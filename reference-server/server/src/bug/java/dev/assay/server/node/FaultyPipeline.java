package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.State;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A request pipeline with seeded bugs. */
final class FaultyPipeline extends Pipeline {
  private final StateMachine machine;
  private final Watches watches;
  private final Set<SeededBug> bugs;
  private final UnorderedGuesses guesses;

  FaultyPipeline(
      ServerSettings settings,
      Authentication authentication,
      StateMachine machine,
      AtomicBroadcast broadcast,
      ConnectionTable table,
      Watches watches) {
    super(settings, authentication, machine, broadcast, table, watches);
    this.machine = machine;
    this.watches = watches;
    this.bugs = settings.bugs();
    this.guesses = new UnorderedGuesses(machine, table);
  }

  /** With {@code READ_OVERTAKES_WRITES}, a read executes at once but is answered in order. */
  @Override
  PendingRequest pendingRead(Connection connection, int xid, ReadRequest read) {
    boolean overtakes =
        bugs.contains(SeededBug.READ_OVERTAKES_WRITES) && !read.watch() && !connection.syncing();
    if (!overtakes) {
      return super.pendingRead(connection, xid, read);
    }
    Result early = machine.state().read(read, caller(connection));
    return new PendingRequest(xid, () -> early, false);
  }

  @Override
  void submit(Connection connection, PendingRequest.Write write, Request request) {
    Request submitted = request;
    if (bugs.contains(SeededBug.ACL_CHECKED_LOCALLY) && mayNotRead(connection, request)) {
      write.decided(new Result.Failed(Code.NO_AUTH));
      return;
    }
    if (bugs.contains(SeededBug.CAS_CHECKED_LOCALLY)) {
      Result here = guesses.inTurn(connection, request).result();
      if (UnorderedGuesses.badVersion(here)) {
        write.decided(here);
        return;
      }
      submitted = UnorderedGuesses.unversioned(request);
    }
    if (bugs.contains(SeededBug.MULTI_SPLIT)
        && submitted instanceof Request.Multi(List<Request.Single> parts)
        && !parts.isEmpty()
        && encoded(connection, connection.nextSequence(), submitted).length
            <= EnvelopeCodec.maxBytes(machine.state().level())) {
      new Split(write, parts).submit(connection);
    } else {
      super.submit(connection, write, submitted);
    }
  }

  /** Whether a request targets a locally known znode that the client may not read. */
  private boolean mayNotRead(Connection connection, Request request) {
    return switch (request) {
      case Request.SetData(String path, byte[] _, int _) -> mayNotRead(connection, path);
      case Request.Delete(String path, int _) -> mayNotRead(connection, path);
      case Request.SetAcl(String path, Acl _, int _) -> mayNotRead(connection, path);
      case Request.Multi(List<Request.Single> parts) ->
          parts.stream().anyMatch(part -> mayNotRead(connection, part));
      default -> false;
    };
  }

  private boolean mayNotRead(Connection connection, String path) {
    ReadRequest read = new ReadRequest.GetData(path, false);
    Result here = machine.state().read(read, caller(connection));
    return here instanceof Result.Failed(Code code) && code == Code.NO_AUTH;
  }

  /** A multi submitted as separate writes, and answered once all of them are decided. */
  private final class Split {
    private final PendingRequest.Write whole;
    private final List<Part> parts = new ArrayList<>();

    Split(PendingRequest.Write whole, List<Request.Single> requests) {
      this.whole = whole;
      requests.forEach(request -> parts.add(new Part(request)));
    }

    void submit(Connection connection) {
      whole.sequence = connection.nextSequence();
      parts.forEach(part -> FaultyPipeline.this.submit(connection, part, part.request));
    }

    private final class Part extends PendingRequest.Write {
      Part(Request request) {
        super(whole.xid, request);
      }

      @Override
      void decided(Result decision) {
        super.decided(decision);
        decideWhole();
      }
    }

    private void decideWhole() {
      List<Result> results = new ArrayList<>();
      for (Part part : parts) {
        if (!part.ready()) {
          return;
        }
        results.add(part.result());
      }
      for (int index = 0; index < results.size(); index++) {
        if (results.get(index) instanceof Result.Failed(Code code)) {
          whole.decided(Result.MultiFailed.at(index, results.size(), code));
          return;
        }
      }
      whole.decided(new Result.MultiDone(results));
    }
  }

  /** With some bugs, watches fire or the reply is sent before the write is ordered. */
  @Override
  void await(Connection connection, PendingRequest.Write write) {
    Request request = write.request;
    if (bugs.contains(SeededBug.WATCH_BEFORE_DATA)) {
      watches.fire(guesses.inTurn(connection, request).changes());
    }
    if (bugs.contains(SeededBug.REPLY_BEFORE_COMMIT)
        && !(request instanceof Request.CloseSession)) {
      write.decided(guesses.now(connection, request).result());
    } else {
      super.await(connection, write);
    }
  }

  @Override
  void confirm(Connection connection, PendingRequest.Sync sync) {
    if (bugs.contains(SeededBug.SYNC_SKIPPED)) {
      sync.reach();
    } else {
      super.confirm(connection, sync);
    }
  }

  @Override
  State seenBy(ReadRequest read) {
    return bugs.contains(SeededBug.DIRTY_READ) && !read.watch()
        ? guesses.behindAll()
        : super.seenBy(read);
  }
}
