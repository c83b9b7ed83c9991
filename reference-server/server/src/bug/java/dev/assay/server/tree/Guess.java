package dev.assay.server.tree;

import java.util.List;

/** The speculative outcome of a request that is not ordered yet. Only seeded bugs use it. */
public record Guess(State state, Applied applied) {
  /** Applies a znode request, out of order, to the machine's state or a speculative one. */
  public static Guess of(StateMachine machine, State from, Caller caller, Request request) {
    Edit edit = machine.steps().edit(from, caller, machine.position() + 1);
    Result result = edit.apply(request);
    State then = from.with(edit.tree(), edit.sessions());
    return new Guess(then, new Applied(result, edit.changes()));
  }

  /** Deletes an expired znode on this replica only, without advancing the position. */
  public static Applied deleteAlone(StateMachine machine, String path, long timeMillis) {
    Request delete = new Request.DeleteContainer(path);
    Envelope own = new Envelope(0, 0, 0, List.of(), timeMillis, 1, delete);
    return machine.change(machine.position(), own);
  }

  /** Ends a session on this replica only, without advancing the position. */
  public static Applied endAlone(StateMachine machine, long session) {
    Envelope end = new Envelope(session, 0, 0, List.of(), 0, 1, new Request.CloseSession());
    return machine.change(machine.position(), end);
  }
}
