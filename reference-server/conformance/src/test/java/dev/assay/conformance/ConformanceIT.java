package dev.assay.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests of ZooKeeper and Curator pass against the reference server. Properties say which: {@code
 * assay.cases}, a number or {@code all}; {@code assay.only}, a pattern for their names; {@code
 * assay.seed}, which draws them. {@code assay.nodes=3} runs an ensemble, {@code
 * assay.server=zookeeper} ZooKeeper itself, {@code assay.broadcast=paxos} the other broadcast.
 */
class ConformanceIT {
  private static final String ALL = "all";
  private static final int SHARES = Integer.getInteger("assay.jobs", 2);
  private static final Path RESULTS = Path.of("target", "conformance").toAbsolutePath();

  private final BlockingQueue<Integer> free = new LinkedBlockingQueue<>();

  private static List<ClientCase> chosen() throws IOException {
    String only = System.getProperty("assay.only", "");
    String count = System.getProperty("assay.cases", only.isEmpty() ? "2" : ALL);
    List<ClientCase> listed = new ArrayList<>(ClientCase.listed("cases.txt"));
    if (count.equals(ALL)) {
      // They take longer, and so none of them is drawn.
      listed.addAll(ClientCase.listed("recipes.txt"));
    }
    List<ClientCase> all =
        listed.stream()
            .filter(each -> (each.type() + "#" + each.name()).matches(".*(" + only + ").*"))
            .toList();
    if (count.equals(ALL)) {
      return all;
    }
    long seed = Long.getLong("assay.seed", 1);
    List<ClientCase> some = ClientCase.some(all, Integer.parseInt(count), seed);
    System.out.printf("%d of %d cases, of seed %d%n", some.size(), all.size(), seed);
    return some;
  }

  private Map<String, String> ended(String type, List<ClientCase> cases)
      throws IOException, InterruptedException {
    int share = free.take();
    try {
      ServerKind server =
          ServerKind.valueOf(
              System.getProperty("assay.server", "reference").toUpperCase(Locale.ROOT));
      Path folder = Files.createDirectories(RESULTS.resolve(type));
      return new CaseProcess(server, Integer.getInteger("assay.nodes", 1), share, SHARES)
          .run(type, cases, folder);
    } finally {
      free.add(share);
    }
  }

  @TestFactory
  List<DynamicContainer> anExternalServerPassesTheConformanceCases()
      throws IOException, InterruptedException {
    for (int share = 0; share < SHARES; share++) {
      free.add(share);
    }
    delete(RESULTS);
    Map<String, List<ClientCase>> classes = ClientCase.byClass(chosen());
    assertThat(classes).as("cases of that name").isNotEmpty();
    List<Callable<Map<String, String>>> runs = new ArrayList<>();
    classes.forEach((type, cases) -> runs.add(() -> ended(type, cases)));
    List<Future<Map<String, String>>> all;
    try (ExecutorService threads = Executors.newFixedThreadPool(SHARES)) {
      all = threads.invokeAll(runs);
    }
    List<DynamicContainer> containers = new ArrayList<>();
    for (Map.Entry<String, List<ClientCase>> each : classes.entrySet()) {
      Future<Map<String, String>> run = all.get(containers.size());
      containers.add(
          DynamicContainer.dynamicContainer(
              each.getKey(),
              each.getValue().stream()
                  .map(one -> DynamicTest.dynamicTest(one.name(), () -> assertPassed(run, one)))));
    }
    return containers;
  }

  private static void assertPassed(Future<Map<String, String>> run, ClientCase one)
      throws ExecutionException, InterruptedException {
    assertThat(run.get()).as("%s ran; see %s", one, RESULTS).containsKey(one.name());
    assertThat(run.get().get(one.name())).as("%s; see %s", one, RESULTS).isEmpty();
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (var files = Files.walk(folder)) {
        for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
