package dev.assay.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The {@link ForwardingServer}, behind a program that evaluates assertions at each start. */
record AssertingServer(Path folder) {
  /** Only the kill, at whose end n2 starts again, makes the variant {@code forgets} fail. */
  private static final String SCHEDULE =
      "concurrency=3\nrate=20\nkeys=1\npause 100 100 roles=n3\nkill 400 200 roles=n2\n";

  /** {@code program} is a shell command. */
  static AssertingServer in(Path folder, String program) throws IOException {
    var _ = ForwardingServer.in(folder);
    String description = Files.readString(resource("assay.yaml")).replace("PROGRAM", program);
    Files.writeString(folder.resolve("server/assay.yaml"), description);
    Files.writeString(folder.resolve("faults"), SCHEDULE);
    return new AssertingServer(folder);
  }

  static Path resource(String name) {
    return SourceTree.ofProject().root().resolve("harness/cli/src/test/resources/asserting", name);
  }

  /** The description's folder. */
  Path here() {
    return folder.resolve("server");
  }

  AssayProcess run(String cluster, String variant) throws IOException, InterruptedException {
    String unavailable = Backends.named(cluster).unavailable();
    assumeTrue(unavailable.isEmpty(), unavailable);
    return assay(
        "run --file server/assay.yaml --seed 1 --schedule faults --cluster %s --set variant=%s"
            .formatted(cluster, variant));
  }

  AssayProcess assay(String command) throws IOException, InterruptedException {
    return AssayProcess.run(folder, command.split(" "));
  }
}
