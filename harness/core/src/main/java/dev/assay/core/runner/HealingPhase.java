package dev.assay.core.runner;

/** Ends the active faults. */
final class HealingPhase extends Phase {
  private final MainPhase main;

  HealingPhase(RunContext context, MainPhase main) {
    super(context);
    this.main = main;
  }

  @Override
  void begin() {
    main.cancel();
    main.faults().healAll(this::finish);
  }
}
