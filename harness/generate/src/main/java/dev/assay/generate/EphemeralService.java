package dev.assay.generate;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Ephemeral nodes or, equivalently, group members: each lives as long as its session. Those of a
 * silent client linger for a while. At the end every node lists the survivors, and does so again
 * once all sessions must have expired.
 */
final class EphemeralService extends Store {
  private static final int MOST_OWNED = 3;
  private static final double VANISHES = 0.05;

  /** More than twice the session timeout plus three seconds. */
  private static final long END_MILLIS = 2 * Sessions.TIMEOUT_MILLIS + 4_000;

  private final String ownName;
  private final String listName;
  private final boolean members;
  private final Map<String, NavigableSet<Long>> there = new HashMap<>();
  private final Map<Integer, List<Owned>> byProcess = new HashMap<>();
  private final ArrayDeque<List<Owned>> silent = new ArrayDeque<>();
  private long next;

  /** Takes the operation names: {@code own} and {@code list}, or their group equivalents. */
  EphemeralService(Setup setup, String ownName, String listName) {
    super(setup);
    this.ownName = ownName;
    this.listName = listName;
    this.members = listName.equals("members");
  }

  private record Owned(@Nullable String group, long number) {
    Request quit() {
      return Request.change("quit", group, number);
    }
  }

  private @Nullable String group(int number) {
    return members ? "g" + number : null;
  }

  private @Nullable String any() {
    return members ? group(random.nextInt(keys)) : null;
  }

  private Request own(@Nullable String group) {
    return Request.change(ownName, group, next++);
  }

  private Request list(@Nullable String group) {
    return Request.read(listName, group, null);
  }

  private static Request leave() {
    return Request.change("leave", null);
  }

  /** The client merely goes silent, which always succeeds. */
  private static Request die() {
    return Request.read("die");
  }

  @Override
  public void begin(Script script) {
    int owner = script.process();
    int other = script.process();
    Owned first = owns(script, owner, group(0));
    script.run(other, list(group(0)));
    owns(script, owner, group(0));
    if (members) {
      script.run(owner, first.quit());
    } else {
      script.run(owner, Request.read("move", null, sessions.nodes.getFirst()));
      script.run(owner, Request.read("touch"));
    }
    script.run(other, list(group(0)));
    script.run(owner, leave());
    script.run(other, list(group(0)));
    owns(script, other, group(0));
    script.run(other, die());
    int late = script.process();
    owns(script, late, group(0));
    script.expires(late);
    script.run(late, list(group(0)));
  }

  @Override
  public void finish(Script script) {
    List<Integer> observers = script.observers();
    int lists = Math.max(1, keys);
    script.ask(observers, lists, number -> list(group(number)));
    script.pass(END_MILLIS);
    there.clear();
    silent.clear();
    script.ask(observers, lists, number -> list(group(number)));
  }

  @Override
  public Request draw(int process) {
    List<Owned> own = byProcess.getOrDefault(process, List.of());
    int point = random.nextInt(100);
    if (point < 35) {
      return list(any());
    }
    if (!own.isEmpty() && point < 41) {
      return point < 38 ? leave() : die();
    }
    boolean full = own.size() >= MOST_OWNED;
    if (members) {
      return full || (!own.isEmpty() && point < 60)
          ? own.get(random.nextInt(own.size())).quit()
          : own(any());
    }
    if (point < 46) {
      List<String> nodes = sessions.nodes;
      return Request.read("move", null, nodes.get(random.nextInt(nodes.size())));
    }
    return full || point < 70 ? Request.read("touch") : own(null);
  }

  private NavigableSet<Long> there(@Nullable String group) {
    return there.computeIfAbsent(String.valueOf(group), _ -> new TreeSet<>());
  }

  @Override
  public Answer perform(int process, Request request) {
    if (!silent.isEmpty() && random.nextDouble() < VANISHES) {
      remove(silent.remove());
    }
    switch (request.f()) {
      case "own", "join" -> {
        Owned fresh = new Owned(request.key(), request.number());
        there(fresh.group()).add(fresh.number());
        byProcess.computeIfAbsent(process, _ -> new ArrayList<>()).add(fresh);
      }
      case "quit" -> {
        Owned gone = new Owned(request.key(), request.number());
        remove(List.of(gone));
        byProcess.getOrDefault(process, new ArrayList<>()).remove(gone);
      }
      case "leave" -> {
        ended(process);
        sessions.leave(process);
      }
      case "die" -> {
        lost(process);
        sessions.leave(process);
        return Answer.ok(String.valueOf(sessions.of(process)));
      }
      case "list", "members" -> {
        return Answer.ok(List.copyOf(there(request.key())));
      }
      default -> {}
    }
    return request.ok();
  }

  private void remove(List<Owned> gone) {
    gone.forEach(owned -> there(owned.group()).remove(owned.number()));
  }

  @Override
  public void ended(int process) {
    List<Owned> own = byProcess.remove(process);
    if (own != null) {
      remove(own);
    }
  }

  /** The process's nodes linger until its session times out. */
  @Override
  public void lost(int process) {
    List<Owned> own = byProcess.remove(process);
    if (own != null) {
      silent.add(own);
    }
  }

  @Override
  public List<Plant> plants() {
    List<Plant> plants = new ArrayList<>();
    plants.add(
        Plant.of("vanished", "a znode is missing although its session is alive", this::vanished));
    plants.add(survives("survives", "was closed", (script, owner) -> script.run(owner, leave())));
    plants.add(survives("survives-expiry", "has expired", Script::expires));
    if (members) {
      plants.add(
          new Plant(
              "survives-quitting",
              "survives",
              "a member is still listed after it quit",
              this::quits));
    }
    plants.add(Plant.of("expired-early", "a session expires too early", this::expiredEarly));
    return plants;
  }

  /** A node is still listed after {@code end} has ended its owner's session. */
  private Plant survives(String name, String ending, ObjIntConsumer<Script> end) {
    return new Plant(
        name,
        "survives",
        "a znode still exists after its session " + ending,
        script -> {
          int owner = script.process();
          Owned owned = owns(script, owner, any());
          end.accept(script, owner);
          shown(script, owned);
        });
  }

  private Owned owns(Script script, int process, @Nullable String group) {
    Request own = own(group);
    script.run(process, own);
    return new Owned(group, own.number());
  }

  private void shown(Script script, Owned owned) {
    TreeSet<Long> shown = new TreeSet<>(there(owned.group()));
    shown.add(owned.number());
    script.fake(script.process(), list(owned.group()), Answer.ok(List.copyOf(shown)));
  }

  private void vanished(Script script) {
    int owner = script.process();
    Owned owned = owns(script, owner, any());
    TreeSet<Long> shown = new TreeSet<>(there(owned.group()));
    shown.remove(owned.number());
    script.fake(script.process(), list(owned.group()), Answer.ok(List.copyOf(shown)));
    owns(script, owner, any());
    script.run(owner, leave());
  }

  private void quits(Script script) {
    int owner = script.process();
    Owned owned = owns(script, owner, any());
    script.run(owner, owned.quit());
    shown(script, owned);
    script.run(owner, leave());
  }

  /** The session's nodes disappear with it, as if it had timed out. */
  private void expiredEarly(Script script) {
    int owner = script.process();
    owns(script, owner, any());
    ended(owner);
    script.fakeExpiry(owner);
  }
}
