package dev.assay.report.text;

import dev.assay.checker.history.Actor;

/**
 * Names a run's processes where a page has only their numbers, as in the clients' log.
 *
 * @param clients their number; 0 for another tool's history, whose processes keep their numbers
 */
public record Names(int clients) {
  public String of(Actor actor) {
    return (actor instanceof Actor.Client(int process, _) ? named(process) : actor).name();
  }

  /** The number of the client to which a process belongs. */
  public int client(int process) {
    return named(process).client();
  }

  private Actor.Client named(int process) {
    return new Actor.Client(process, clients);
  }
}
