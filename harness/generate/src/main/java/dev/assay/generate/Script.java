package dev.assay.generate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Writes scripted operations, such as those of a plant, while no other operation is open. */
final class Script {
  private final Interleaving.Place place;
  private final Lines lines;
  private final IntSupplier processes;
  private final List<Long> untrue = new ArrayList<>();
  private final List<Long> untrueEvents = new ArrayList<>();

  Script(Interleaving.Place place, Lines lines, IntSupplier processes) {
    this.place = place;
    this.lines = lines;
    this.processes = processes;
  }

  /** An operation and the response to record for it. */
  record Faked(int process, Request request, Answer answer) {}

  /** A fresh process. */
  int process() {
    return processes.getAsInt();
  }

  /** A fresh process on each node. */
  List<Integer> observers() {
    List<Integer> observers = lines.sessions.nodes.stream().map(_ -> process()).toList();
    lines.sessions.placeOnEachNode(observers);
    return observers;
  }

  /** Waits for convergence, then returns a process on each node, or one if there are no nodes. */
  List<Integer> observersAfterConvergence() {
    pass(HistoryGenerator.DEADLINE_MILLIS);
    return lines.sessions.nodes.isEmpty() ? List.of(process()) : observers();
  }

  /** Performs {@code things} true operations for each observer. */
  void ask(List<Integer> observers, int things, IntFunction<Request> request) {
    for (int observer : observers) {
      for (int thing = 0; thing < things; thing++) {
        run(observer, request.apply(thing));
      }
    }
  }

  /** Performs a true operation in a fresh process. */
  void run(String f, @Nullable Object value) {
    run(process(), f, value);
  }

  void run(int process, String f, @Nullable Object value) {
    run(process, Request.change(f, value));
  }

  /** Performs a true operation on the store and records it. */
  Answer run(int process, Request request) {
    Lines.Begun begun = lines.begin(process, place.key, request);
    Answer answer = place.perform(process, request);
    lines.sessions.takeNotices().forEach(lines::deliver);
    lines.end(begun, answer, place.hint());
    return answer;
  }

  /** Records a true operation, bypassing the store, on state that no other process uses. */
  void record(int process, Request request, Answer answer) {
    Lines.Begun begun = lines.begin(process, place.key, request);
    lines.end(begun, answer, place.hint());
  }

  /** As above, with a successful completion that echoes the request's value. */
  void record(int process, Request request) {
    record(process, request, request.ok());
  }

  /** Records an untrue operation of a fresh process. */
  void fake(String f, @Nullable Object value, Answer answer) {
    fake(process(), f, value, answer);
  }

  void fake(int process, String f, @Nullable Object value, Answer answer) {
    fake(process, Request.change(f, value), answer);
  }

  /** Records an untrue operation with this response. */
  void fake(int process, Request request, Answer answer) {
    together(new Faked(process, request, answer));
  }

  /** Records untrue operations that all overlap. */
  void together(Faked... all) {
    List<Lines.Begun> begun =
        Arrays.stream(all)
            .map(faked -> lines.begin(faked.process(), place.key, faked.request()))
            .toList();
    for (int at = 0; at < all.length; at++) {
      lines.end(begun.get(at), all[at].answer(), place.hint());
      untrue.add(begun.get(at).op());
    }
  }

  /** Records a true notification. */
  void notice(int process, String f, @Nullable String key, Map<String, Object> value) {
    lines.deliver(new Sessions.Notice(process, f, key, value));
  }

  /** Records an untrue notification. */
  void fakeNotice(int process, String f, @Nullable String key, Map<String, Object> value) {
    untrueEvents.add(lines.deliver(new Sessions.Notice(process, f, key, value)));
  }

  /** Records a true session expiry, after letting the session timeout pass. */
  void expires(int process) {
    place.store.ended(process);
    lines.pass(Sessions.TIMEOUT_MILLIS + 1_000);
    lines.expire(process);
    lines.sessions.takeNotices().forEach(lines::deliver);
  }

  /** Records an untrue session expiry: the timeout has not passed. */
  void fakeExpiry(int process) {
    untrueEvents.add(lines.expire(process));
  }

  void pass(long millis) {
    lines.pass(millis);
  }

  /** Runs a plant and returns its position in the history. */
  HistoryGenerator.Planted show(Plant plant) {
    long first = lines.count();
    plant.script().accept(this);
    return new HistoryGenerator.Planted(
        plant.name(), first, lines.count() - 1, untrue, untrueEvents);
  }
}
