package dev.assay.tools.hunt;

import static dev.assay.checker.verdict.Verdict.INVALID;
import static dev.assay.checker.verdict.Verdict.UNKNOWN;
import static dev.assay.checker.verdict.Verdict.VALID;

import dev.assay.checker.verdict.Verdict;

/** The result of the search for a target, from one base seed or from all. */
enum SearchOutcome {
  CAUGHT("caught", VALID), // a run was invalid, in a declared class; without the bug it is not
  EQUIVALENT("not visible", VALID), // as declared, no run was invalid
  CLEAN("clean", VALID), // no run was invalid
  NOT_DONE("not done", UNKNOWN), // the time budget ran out first
  UNAVAILABLE("not available here", UNKNOWN), // this machine does not support its faults
  IDLE("idle", UNKNOWN), // too many runs exercised too little for a verdict
  MISSED("missed", INVALID), // no run within the budget was invalid
  OTHER_CLASS("other class", INVALID), // a run was invalid, but in no declared class
  NOT_CLEAN("not clean", INVALID), // the run that caught it is invalid with the bug off, too
  NOT_EQUIVALENT("visible", INVALID), // a run was invalid, though it is declared as equivalent
  FLAGGED("flagged", INVALID), // a negative control had an invalid run
  BROKEN("broken", INVALID); // a run ended with an error

  private final String word;
  private final Verdict verdict;

  SearchOutcome(String word, Verdict verdict) {
    this.word = word;
    this.verdict = verdict;
  }

  String word() {
    return word;
  }

  /** Valid if the result is the expected one; unknown if the search was inconclusive. */
  Verdict verdict() {
    return verdict;
  }
}
