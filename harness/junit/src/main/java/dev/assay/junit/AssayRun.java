package dev.assay.junit;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.Judgement;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A test's run, for further assertions in the test method. It has been checked and is valid. */
public final class AssayRun {
  private final RunResult checked;

  AssayRun(RunResult checked) {
    this.checked = checked;
  }

  /** All parameters of the run, including its seed. */
  public RunSpec spec() {
    return checked.spec();
  }

  /** The checkers' verdicts, and what the run exercised. */
  public Judgement judgement() {
    return checked.judgement();
  }

  /** The history of the clients and the nemesis, in recorded order. */
  public List<Entry> history() throws IOException {
    return History.read(checked.files().history()).entries();
  }

  /** The folder with all files of the run. */
  public Path folder() {
    return checked.files().folder();
  }

  public Path report() {
    return checked.files().report();
  }
}
