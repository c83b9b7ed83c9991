package dev.assay.plugin.app;

import java.util.Collection;

/** The workload {@code discovery}. */
public interface Discovery {
  /** Returns once the member is registered. */
  Hold announce(String group, String member) throws Exception;

  /** The members that the code knows of, usually from its cache. Throw if it knows nothing yet. */
  Collection<String> discover(String group) throws Exception;
}
