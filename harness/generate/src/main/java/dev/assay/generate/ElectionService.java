package dev.assay.generate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Elections with {@code campaign}, {@code lead}, {@code alive} and {@code resign}. The first
 * candidate with a live session leads. A publish under less than the highest epoch is refused.
 */
final class ElectionService extends Store.OfSeveral {
  private static final double RESIGNS = 0.2;
  private static final double GIVES_UP = 0.05;

  private final Map<String, NavigableMap<Long, Candidate>> standing = new HashMap<>();
  private final Map<String, Long> lastEpoch = new HashMap<>();
  private final Map<String, Long> highest = new HashMap<>();
  private final Map<Integer, Candidate> byProcess = new HashMap<>();
  private long nextItem;

  ElectionService(Setup setup) {
    super("e", setup);
  }

  private record Candidate(int process, String election, long number, long epoch, boolean leads) {
    Map<String, Object> value() {
      return Fields.of("candidate", number, "epoch", epoch);
    }

    Request lead() {
      return Request.read("lead", election, Map.of("candidate", number));
    }

    Request resign() {
      return Request.change("resign", election, value());
    }
  }

  @Override
  public void begin(Script script) {
    for (int turn = 0; turn < 2; turn++) {
      Candidate leader = leads(script, "e0");
      script.run(leader.process(), publish(leader));
      script.run(leader.process(), leader.resign());
    }
  }

  @Override
  public Request draw(int process) {
    Candidate candidate = byProcess.get(process);
    if (candidate == null) {
      return campaign(any());
    }
    if (random.nextDouble() < (candidate.leads() ? RESIGNS : GIVES_UP)) {
      return candidate.resign();
    }
    return candidate.leads() ? publish(candidate) : candidate.lead();
  }

  private Request campaign(String election) {
    return Request.change("campaign", election, Map.of("candidate", nextItem++));
  }

  private Request publish(Candidate candidate) {
    Map<String, Object> value = Fields.with(candidate.value(), "item", nextItem++);
    return Request.change("alive", candidate.election(), value);
  }

  private NavigableMap<Long, Candidate> standing(String election) {
    return standing.computeIfAbsent(election, _ -> new TreeMap<>());
  }

  private long nextEpoch(String election) {
    return lastEpoch.merge(election, 1L, Long::sum);
  }

  @Override
  public Answer perform(int process, Request request) {
    String election = String.valueOf(request.key());
    return switch (request.f()) {
      case "campaign" -> {
        long number = Fields.number(request, "candidate");
        yield stands(new Candidate(process, election, number, nextEpoch(election), false));
      }
      case "lead" -> lead(process, election, request);
      case "alive" -> publish(election, request);
      default -> {
        ended(process);
        yield request.ok();
      }
    };
  }

  private Answer stands(Candidate candidate) {
    standing(candidate.election()).put(candidate.epoch(), candidate);
    byProcess.put(candidate.process(), candidate);
    return Answer.ok(candidate.value());
  }

  private Answer lead(int process, String election, Request request) {
    Candidate candidate = byProcess.get(process);
    if (candidate == null) {
      return request.fail("the candidate is gone");
    }
    if (standing(election).firstKey() != candidate.epoch()) {
      return request.fail("somebody else is the first");
    }
    Candidate leader =
        new Candidate(process, election, candidate.number(), candidate.epoch(), true);
    return stands(leader);
  }

  private Answer publish(String election, Request request) {
    long epoch = Fields.number(request, "epoch");
    if (epoch < highest.getOrDefault(election, 0L)) {
      return request.fail("fenced");
    }
    highest.put(election, epoch);
    return request.ok();
  }

  @Override
  public void ended(int process) {
    Candidate candidate = byProcess.remove(process);
    if (candidate != null) {
      standing(candidate.election()).remove(candidate.epoch());
    }
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of("two-leaders", "a client leads while another leader is alive", this::twoLeaders),
        Plant.of("epoch-order", "a new leader has a lower epoch than an earlier one", this::falls),
        new Plant("same-epoch", "epoch-order", "two leaders have the same epoch", this::same),
        Plant.of(
            "stale-leader",
            "a former leader's write is accepted after its successor's",
            this::staleLeader));
  }

  /** Picks an election and makes all its candidates resign. */
  private String free(Script script) {
    String election = any();
    for (Candidate candidate : List.copyOf(standing(election).values())) {
      script.run(candidate.process(), candidate.resign());
    }
    return election;
  }

  private Candidate stands(Script script, String election) {
    int process = script.process();
    script.run(process, campaign(election));
    return Objects.requireNonNull(byProcess.get(process));
  }

  private Candidate leads(Script script, String election) {
    Candidate candidate = stands(script, election);
    script.run(candidate.process(), candidate.lead());
    return candidate;
  }

  private void twoLeaders(Script script) {
    Candidate first = leads(script, free(script));
    Candidate second = stands(script, first.election());
    script.fake(second.process(), second.lead(), Answer.ok(second.value()));
    script.run(first.process(), publish(first));
    script.run(first.process(), first.resign());
    script.run(second.process(), second.resign());
  }

  private void falls(Script script) {
    String election = free(script);
    long skipped = nextEpoch(election);
    Candidate leader = leads(script, election);
    script.run(leader.process(), leader.resign());
    leadsUntrue(script, election, skipped);
  }

  private void same(Script script) {
    Candidate leader = leads(script, free(script));
    script.run(leader.process(), leader.resign());
    leadsUntrue(script, leader.election(), leader.epoch());
  }

  /** Records a candidate that leads in an impossible epoch. */
  private void leadsUntrue(Script script, String election, long epoch) {
    int process = script.process();
    Request campaign = campaign(election);
    long number = Fields.number(campaign, "candidate");
    Candidate untrue = new Candidate(process, election, number, epoch, true);
    script.fake(process, campaign, Answer.ok(untrue.value()));
    script.fake(process, untrue.lead(), Answer.ok(untrue.value()));
  }

  private void staleLeader(Script script) {
    Candidate first = leads(script, free(script));
    script.expires(first.process());
    Candidate second = leads(script, first.election());
    script.run(second.process(), publish(second));
    Request publish = publish(first);
    script.fake(first.process(), publish, publish.ok());
    script.run(second.process(), second.resign());
  }
}
