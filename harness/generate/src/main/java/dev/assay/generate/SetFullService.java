package dev.assay.generate;

import java.util.List;

/** A set that is read on every node after it has had time to converge. */
final class SetFullService extends SetStore {
  private final boolean ofRun;

  SetFullService(Setup setup, boolean ofRun) {
    super(setup);
    this.ofRun = ofRun;
  }

  @Override
  public void begin(Script script) {
    script.run("add", fresh());
  }

  @Override
  public void finish(Script script) {
    script.ask(script.observersAfterConvergence(), 1, _ -> Request.read("read"));
  }

  @Override
  public List<Plant> plants() {
    Plant lost = Plant.of("lost", "an acknowledged element is never read", this::lost);
    return ofRun
        ? List.of(
            lost,
            Plant.of("unexpected", "a read returns an element that was not added", this::phantom),
            Plant.of("duplicated", "a read returns an element twice", this::twice))
        : List.of(lost);
  }
}
