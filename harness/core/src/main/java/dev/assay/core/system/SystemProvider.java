package dev.assay.core.system;

import java.util.Map;

/** A system before its settings are known. Built-in ones are found by the service loader. */
public interface SystemProvider {
  /** The name on the command line. */
  String name();

  /**
   * Defines the system for one run, and starts no node. An invalid setting throws {@link
   * IllegalArgumentException}, whose message is shown to the user.
   */
  SystemDefinition define(Map<String, String> settings);
}
