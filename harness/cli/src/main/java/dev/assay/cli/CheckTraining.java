package dev.assay.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The training run for the AOT cache of {@code assay check}: {@code write DIR} makes small
 * histories, and {@code check DIR} checks them. They are two processes, because Java loads every
 * cached class at each start, and a check needs no generator.
 */
public final class CheckTraining {
  /** A file, its model, and how it is generated. */
  private static final List<String> CASES =
      List.of(
          "a.jsonl register --keys 3",
          "g.edn register",
          "b.edn cas-register --values 3 --indeterminate 5",
          "c.edn cas-register --plant stale-read",
          "h.edn cas-register --values 4 --clients 5 --operations 80 --plant lost-write",
          "d.edn kv --plant stale-get",
          "e.edn list-append --plant G-single",
          "f.edn list-append");

  private static final String LOG =
      """
      INFO jepsen.util - 0 :invoke :write 1
      INFO jepsen.util - 0 :ok :write 1
      INFO jepsen.util - 0 :invoke :cas [1 2]
      INFO jepsen.util - 1 :invoke :cas [2 3]
      INFO jepsen.util - 0 :info :cas :timed-out
      INFO jepsen.util - 1 :ok :cas [2 3]
      INFO jepsen.util - 1 :invoke :cas [1 4]
      INFO jepsen.util - 1 :fail :cas [1 4]
      INFO jepsen.util - 2 :invoke :write 3
      INFO jepsen.util - 1 :invoke :read nil
      INFO jepsen.util - 1 :ok :read 2
      """;

  private CheckTraining() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[1]));
    boolean write = arguments[0].equals("write");
    for (String each : CASES) {
      List<String> words = List.of(each.split(" ", -1));
      String file = folder.resolve(words.getFirst()).toString();
      List<String> generate = new ArrayList<>(List.of("generate", words.get(1), file, "--seed=1"));
      generate.addAll(words.subList(2, words.size()));
      run(write ? generate : List.of("check", "--model", words.get(1), file));
    }
    Path log = Files.writeString(folder.resolve("jepsen.log"), LOG);
    run(List.of("check", "--model", "cas-register", log.toString()));
    run(List.of("check", "--model", "cas-register", "--no-counterexample", log.toString()));
    Main.main(new String[] {"check", "--model", "register", folder.resolve("a.jsonl").toString()});
  }

  private static void run(List<String> words) {
    if (Main.execute(words.toArray(String[]::new)) > 2) {
      throw new IllegalStateException("failed: " + words);
    }
  }
}
