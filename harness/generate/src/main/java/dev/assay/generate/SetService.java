package dev.assay.generate;

import java.util.List;
import java.util.TreeSet;

/** A sorted set of the numbers from 0, which every node reads at the end. */
final class SetService extends SetStore {
  SetService(Setup setup) {
    super(setup, new TreeSet<>(), 0, 8, 0.3);
  }

  @Override
  public void begin(Script script) {
    script.run("add", fresh());
    script.run("read", null);
  }

  @Override
  public void finish(Script script) {
    script.ask(script.observers(), 1, _ -> Request.change("read", null));
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "lost", "an acknowledged element is missing from every node's final read", this::lost),
        Plant.of("stale", "an element is missing from a read and then reappears", this::comesBack),
        Plant.of("phantom", "a read shows an element that no client added", this::phantom),
        Plant.of("resurrected", "a read shows an element whose add failed", this::resurrected),
        Plant.of("duplicated", "a read shows an element twice", this::twice));
  }

  private void comesBack(Script script) {
    Answer before = with();
    script.run("add", fresh());
    script.fake("read", null, before);
    script.run("read", null);
  }

  /** The untrue part is the failure: the add does take effect. */
  private void resurrected(Script script) {
    Long element = fresh();
    script.fake("add", element, Answer.fail(element, "refused"));
    elements.add(element);
    script.run("read", null);
  }
}
