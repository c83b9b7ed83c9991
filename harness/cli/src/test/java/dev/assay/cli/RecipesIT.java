package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds and runs the examples that test real libraries and the jobs of coordination servers. */
@Tag("release")
final class RecipesIT {
  @TempDir static Path folder;

  @BeforeAll
  static void fetchTheServers() throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("micromamba"), "needs micromamba");
    var _ = Checkout.create(folder);
    var _ =
        type(
            0,
            """
            tar -C "$ROOT" -c --exclude=lib examples |
              tar -x
            micromamba create -y -q -p "$PWD/conda" -c conda-forge consul kubernetes-server go-nocgo
            """);
  }

  private static String type(int exitCode, String commands)
      throws IOException, InterruptedException {
    Map<String, String> variables =
        Map.of(
            "ROOT",
            SourceTree.ofProject().root().toString(),
            "PATH",
            Checkout.path(folder) + ":" + folder + "/conda/bin");
    Checkout.Said said = Checkout.type(folder, commands, variables);
    assertThat(said.exitCode()).as("%s%n%s", commands, said.text()).isEqualTo(exitCode);
    return said.text();
  }

  @ParameterizedTest
  @CsvSource({
    "curator, 6",
    "kazoo, 6",
    "spring-redis, 2",
    "redisson, 2",
    "redis-semaphore, 2",
    "fabric8, 1",
    "kubernetes-java, 1"
  })
  void aLibraryPassesTry(String name, int workloads) throws Exception {
    assertPasses("examples/recipes/prepare " + name, "recipes/" + name + "/assay.yaml", workloads);
  }

  private static void assertPasses(String prepare, String file, int workloads) throws Exception {
    var _ = type(0, prepare);
    assertThat(type(0, "assay try examples/" + file).lines())
        .filteredOn(line -> line.startsWith("valid: "))
        .hasSize(workloads);
  }

  @Test
  void etcdsPackagesPassTry() throws Exception {
    assertPasses(
        """
        examples/fetch-debian sid sid golang-etcd-server-dev
        . sid/env
        PATH=$PWD/conda/bin:$PATH examples/recipes/prepare etcd
        """,
        "recipes/etcd/assay.yaml",
        5);
  }

  @Test
  void consulsJobsPassTry() throws Exception {
    assertPasses("consul version", "servers/consul/assay.yaml", 7);
  }

  @Test
  void hazelcastsJobsPassTry() throws Exception {
    String build = DocPage.of("examples/servers/hazelcast/README.md").block("", "javac");
    assertPasses("cd examples/servers/hazelcast; " + build, "servers/hazelcast/jobs.yaml", 5);
  }

  @Test
  void thePublishedBugsOfLibrariesReproduceAndTheirFixesPass() throws Exception {
    String commands =
        """
        for release in 5.6.0 5.7.0; do examples/recipes/prepare curator $release; done
        examples/recipes/prepare kazoo 2.9.0
        examples/fetch-debian bookworm bookworm python3-kazoo
        (. bookworm/env; cp -R "$PYTHONPATH" examples/recipes/kazoo/lib/2.8.0)
        assay bugs published CURATOR-696 kazoo-649
        """;
    assertThat(type(0, commands)).contains("absent from the fixed release: 2 of 2");
  }
}
