package dev.assay.generate;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rounds of a double barrier: parties {@code enter}, {@code pass} once all are inside, {@code
 * leave}, and {@code exit} once none is. A round that loses a party before it is full is abandoned.
 */
final class BarrierService extends Store {
  private static final int MOST_PARTIES = 3;
  private static final List<String> STAGES = List.of("enter", "pass", "leave", "exit");

  private final int parties;
  private final Map<Integer, Party> byProcess = new HashMap<>();
  private @Nullable Round forming;
  private long rounds;

  BarrierService(Setup setup) {
    super(setup);
    this.parties = Math.min(MOST_PARTIES, setup.settings().clients());
  }

  private static final class Round {
    private final String key;
    private final long parties;
    private final Set<Long> inside = new HashSet<>();
    private long joined;
    private boolean complete;
    private boolean givenUp;

    private Round(String key, long parties) {
      this.key = key;
      this.parties = parties;
    }
  }

  /** A party in a round, with its next stage. */
  private static final class Party {
    private final Round round;
    private final long number;
    private int stage;

    private Party(Round round) {
      this.round = round;
      this.number = round.joined++;
    }

    private Request request(String f) {
      Map<String, Object> value = Fields.of("party", number, "parties", round.parties);
      boolean changes = f.equals("enter") || f.equals("leave");
      return new Request(f, round.key, value, changes);
    }
  }

  @Override
  public void begin(Script script) {
    Round round = fresh(MOST_PARTIES);
    List<Integer> processes = List.of(script.process(), script.process(), script.process());
    processes.forEach(process -> byProcess.put(process, new Party(round)));
    for (String ignored : STAGES) {
      processes.forEach(process -> script.run(process, draw(process)));
    }
  }

  private Round fresh(long size) {
    return new Round("b0-" + rounds++, size);
  }

  @Override
  public Request draw(int process) {
    Party party = byProcess.get(process);
    if (party == null || party.round.givenUp) {
      party = join();
      byProcess.put(process, party);
    }
    return party.request(STAGES.get(party.stage));
  }

  /** Joins the next round that is not full. */
  private Party join() {
    Round round = forming;
    if (round == null || round.givenUp) {
      round = fresh(parties);
    }
    Party party = new Party(round);
    forming = round.joined == round.parties ? null : round;
    return party;
  }

  @Override
  public Answer perform(int process, Request request) {
    Party party = Objects.requireNonNull(byProcess.get(process));
    Round round = party.round;
    switch (request.f()) {
      case "enter" -> {
        round.inside.add(party.number);
        round.complete |= round.inside.size() == round.parties;
      }
      case "leave" -> round.inside.remove(party.number);
      case "pass" -> {
        if (!round.complete) {
          return request.fail("others are awaited");
        }
      }
      default -> {
        if (!round.inside.isEmpty()) {
          return request.fail("others are awaited");
        }
        byProcess.remove(process);
      }
    }
    party.stage++;
    return request.ok();
  }

  @Override
  public void ended(int process) {
    Party party = byProcess.remove(process);
    if (party != null) {
      party.round.inside.remove(party.number);
      party.round.givenUp |= !party.round.complete;
    }
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "entered-early",
            "a client passes the barrier before all clients have begun to enter",
            this::entered),
        Plant.of(
            "left-early",
            "a client gets out of the barrier before all clients have asked to leave",
            this::left));
  }

  private void entered(Script script) {
    Round round = fresh(MOST_PARTIES);
    Party first = new Party(round);
    int process = script.process();
    script.record(process, first.request("enter"));
    script.record(script.process(), new Party(round).request("enter"));
    Request pass = first.request("pass");
    script.fake(process, pass, pass.ok());
  }

  private void left(Script script) {
    Round round = fresh(2);
    Party first = new Party(round);
    Party second = new Party(round);
    int one = script.process();
    int other = script.process();
    script.record(one, first.request("enter"));
    script.record(other, second.request("enter"));
    script.record(one, first.request("pass"));
    script.record(other, second.request("pass"));
    script.record(one, first.request("leave"));
    Request exit = first.request("exit");
    script.fake(one, exit, exit.ok());
    script.record(other, second.request("leave"));
  }
}
