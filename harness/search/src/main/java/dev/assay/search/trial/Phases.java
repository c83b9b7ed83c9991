package dev.assay.search.trial;

/** The names of the phases that the search treats specially. Journals store them. */
public final class Phases {
  public static final String FIRST_START = "first start";
  public static final String NORMAL = "normal operation";
  public static final String SUSTAINED = "sustained writes with a bare quorum";
  public static final String ACROSS_PAGES = "a write across two pages";
  public static final String UNTIL_DELETE = "normal operation until a delete is acknowledged";
  public static final String AFTER_UNSYNCED = "recovery from a kill before a sync";
  public static final String RESTART = "restart of all nodes";

  /** Starts the name of a phase that records one workload. */
  public static final String OF_WORKLOAD = "the workload ";

  private Phases() {}
}
