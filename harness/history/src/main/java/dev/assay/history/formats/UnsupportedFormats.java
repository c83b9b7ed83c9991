package dev.assay.history.formats;

import dev.assay.checker.history.HistoryException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Recognizes files that are valid JSON or EDN, but are not histories in a supported format. */
final class UnsupportedFormats {
  private static final int MOST_NAMES = 8;
  private static final List<String> OF_OPERATIONS = List.of("type", "process", "f", "assay/type");

  private record Signature(String what, List<String> fields) {}

  private static final List<Signature> SIGNATURES =
      List.of(
          new Signature("dbcop's format", List.of("params", "data")),
          new Signature(
              "porcupine's operations, as in a report of etcd's robustness tests",
              List.of("ClientId", "Input", "Output")),
          new Signature("the results of a Jepsen test; pass its folder", List.of("valid?")),
          new Signature("a run's verdict; pass its folder", List.of("verdict", "guarantees")),
          new Signature("a run's parameters; pass its folder", List.of("workload", "plan")));

  private UnsupportedFormats() {}

  /** Throws {@link HistoryException} if a file's first record has no field of an operation. */
  static void reject(Map<?, ?> first) {
    List<String> names =
        first.keySet().stream().map(key -> String.valueOf(EdnValues.text(key))).toList();
    if (names.isEmpty() || OF_OPERATIONS.stream().anyMatch(names::contains)) {
      return;
    }
    String found =
        names.stream().limit(MOST_NAMES).map("%.30s"::formatted).collect(Collectors.joining(", "));
    String guess =
        SIGNATURES.stream()
            .filter(each -> names.containsAll(each.fields()))
            .findFirst()
            .map(each -> " (it looks like " + each.what() + ")")
            .orElse("");
    throw new HistoryException(
        ("unsupported history format%s: the first record has the fields %s, but an operation has"
                + " type, process, f and value; see docs/reference/formats.md")
            .formatted(guess, found));
  }
}
