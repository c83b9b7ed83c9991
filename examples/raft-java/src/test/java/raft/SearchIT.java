package raft;

import dev.assay.junit.AssaySearch;

class SearchIT {
  @AssaySearch(
      file = "assay.yaml",
      timeBudget = "2m",
      options = {"--cluster=virtual", "--max-findings=1"})
  void aShortSearchFindsNoViolation() {}
}
