package dev.assay.report;

import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.report.page.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Small folders of runs, with what a list of runs needs of them. */
public final class SampleRuns {
  private SampleRuns() {}

  /** One run, a minute after that of the seed before; without a verdict where that is empty. */
  public static Path write(Path results, int seed, String verdict, String workload)
      throws IOException {
    String kind = workload.replaceAll("[^a-z]", "_") + "-mixed-reference";
    Path folder = Files.createDirectories(results.resolve(kind).resolve("seed-" + seed));
    List<String> faults = List.of("kill", "pause");
    RunSpec spec =
        RunSpec.of("reference")
            .withWorkload(workload)
            .withFaults(faults)
            .withTimeLimitMillis(10_000)
            .withSeed(seed);
    RunSpecJson.write(
        folder.resolve("run.json"),
        new RunDescription(
            spec,
            List.of("mixed"),
            Instant.parse("2026-11-20T00:00:00Z").plusSeconds(60L * seed).toString(),
            Map.of("assay", "1"),
            List.of(),
            Map.of()));
    if (!verdict.isEmpty()) {
      judge(folder, verdict);
    }
    return folder;
  }

  /**
   * The suite of build {@code number}, an hour after the previous one. Each test has a letter: P
   * passed, F failed, C failed with a crash, U is unknown, W is waived, L was left out, and N was
   * not run.
   */
  public static Path suite(Path results, int number, Map<String, Character> tests)
      throws IOException {
    Instant began = Instant.parse("2026-11-20T00:00:00Z").plusSeconds(3_600L * number);
    Path folder =
        Files.createDirectories(
            results.resolve("suite-" + began.toString().replaceAll("[-:]", "") + "-" + number));
    List<Object> runs = new ArrayList<>();
    tests.forEach((test, letter) -> runs.add(run(test, letter, number)));
    String verdict =
        tests.containsValue('F') || tests.containsValue('C')
            ? "invalid"
            : tests.containsValue('U') || tests.containsValue('N') ? "unknown" : "valid";
    Map<String, Object> json =
        Map.of(
            "verdict",
            verdict,
            "began",
            "" + began,
            "profile",
            "quick",
            "cluster",
            "process",
            "systems",
            List.of(Map.of("name", "etcd")),
            "commit",
            "c0ffee" + number,
            "runs",
            runs);
    Files.writeString(folder.resolve("suite.json"), Page.json(json));
    return folder;
  }

  private static Map<String, Object> run(String test, char letter, int number) {
    String status =
        List.of("valid", "invalid", "invalid", "unknown", "waived", "left-out", "not-run")
            .get("PFCUWLN".indexOf(letter));
    Map<String, String> checked =
        Map.of(
            "name",
            letter == 'C' ? "survives" : "durable",
            "anomaly",
            letter == 'C' ? "unprovoked-death" : "lost",
            "verdict",
            letter == 'W' ? "invalid" : status);
    String run = "elsewhere/" + test + "-mixed-reference/seed-" + number;
    return Map.of("name", test, "status", status, "run", run, "guarantees", List.of(checked));
  }

  /** One suite for each letter of the tests' histories, which must be equally long. */
  public static void suites(Path results, Map<String, String> histories) throws IOException {
    for (int build = 0; build < histories.values().iterator().next().length(); build++) {
      Map<String, Character> tests = new TreeMap<>();
      for (Map.Entry<String, String> each : histories.entrySet()) {
        tests.put(each.getKey(), each.getValue().charAt(build));
      }
      var _ = suite(results, build, tests);
    }
  }

  public static void judge(Path folder, String verdict) throws IOException {
    Files.writeString(
        folder.resolve("verdict.json"),
        """
        {"verdict":"%s","reason":"Said <img src=x>.","guarantees":[{"name":"durable",
         "verdict":"%s","anomaly":"lost","story":["x"],"evidence":[{"index":1}]}],
         "operations":{"ok":1000,"fail":2,"info":1},"faults":{"asked":3,"proven":2}}
        """
            .formatted(verdict, verdict));
  }
}
