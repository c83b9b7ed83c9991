package dev.assay.history.fault;

/**
 * The description of a kind of fault, in parts.
 *
 * @param act what the fault does; it may have the placeholder {@code {nodes}}
 * @param anyNodes the words for the placeholder if the nodes are not known
 * @param rest how the fault ends, or a remark
 */
record Phrase(String act, String anyNodes, String rest) {
  static Phrase of(String act) {
    return of(act, "");
  }

  static Phrase of(String act, String anyNodes) {
    return new Phrase(act, anyNodes, "");
  }

  Phrase then(String words) {
    return new Phrase(act, anyNodes, words);
  }

  String injection(String nodes) {
    return act.replace("{nodes}", nodes.isEmpty() ? anyNodes : nodes);
  }

  String description() {
    return injection("") + rest;
  }
}
