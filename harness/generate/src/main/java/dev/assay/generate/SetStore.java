package dev.assay.generate;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A set with {@code add} of unique elements and {@code read}. Reads become rarer as the set grows,
 * which bounds the average number of elements returned per operation.
 */
class SetStore extends Store {
  final Collection<Long> elements;
  private final double elementsAnOperation;
  private final double reads;
  private long next;

  SetStore(Setup setup) {
    this(setup, new ArrayList<>(), 1, 32, 0.5);
  }

  /** Elements are added from {@code first} up; {@code reads} is the initial share of reads. */
  SetStore(
      Setup setup,
      Collection<Long> elements,
      long first,
      double elementsAnOperation,
      double reads) {
    super(setup);
    this.elements = elements;
    this.next = first;
    this.elementsAnOperation = elementsAnOperation;
    this.reads = reads;
  }

  @Override
  public Request draw(int process) {
    double share = Math.min(reads, elementsAnOperation / (1 + elements.size()));
    return random.nextDouble() < share ? Request.read("read") : Request.change("add", fresh());
  }

  final Long fresh() {
    return next++;
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.value() instanceof Long element) {
      elements.add(element);
      return Answer.ok(element);
    }
    return Answer.ok(List.copyOf(elements));
  }

  final Answer with(Long... more) {
    List<Long> shown = new ArrayList<>(elements);
    shown.addAll(List.of(more));
    return Answer.ok(List.copyOf(shown));
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        plant("lost", "an acknowledged element is never seen", this::lost),
        plant("stale", "an element was seen, and a later read misses it", this::stale),
        plant("phantom", "a read shows an element that no client added", this::phantom),
        plant("failed-add", "a read shows an element whose add failed", this::failed),
        plant("duplicated", "a read shows an element twice", this::twice),
        plant(
            "disagreeing",
            "each of two reads shows an element that the other lacks",
            this::disagree));
  }

  final void lost(Script script) {
    Long element = fresh();
    script.fake("add", element, Answer.ok(element));
    script.run("read", null);
  }

  final void phantom(Script script) {
    script.fake("read", null, with(fresh()));
  }

  final void twice(Script script) {
    Long element = fresh();
    script.run("add", element);
    script.fake("read", null, with(element));
  }

  private void stale(Script script) {
    Answer before = with();
    script.run("add", fresh());
    script.run("read", null);
    script.fake("read", null, before);
  }

  private void failed(Script script) {
    Long element = fresh();
    script.fake("add", element, Answer.fail(element, "refused"));
    script.fake("read", null, with(element));
  }

  private void disagree(Script script) {
    Long one = fresh();
    Long other = fresh();
    script.together(
        new Script.Faked(script.process(), Request.change("add", one), Answer.ok(one)),
        new Script.Faked(script.process(), Request.change("add", other), Answer.ok(other)),
        new Script.Faked(script.process(), Request.read("read"), with(one)),
        new Script.Faked(script.process(), Request.read("read"), with(other)));
    elements.addAll(List.of(one, other));
  }
}
