package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.linux.Program;
import dev.assay.core.run.PastedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A folder that looks like a checkout of Assay to whoever types the commands of its manual: {@code
 * ./assay} there is this build, and builds nothing.
 */
record Checkout(Path folder) {
  private static final long LIMIT_MINUTES = 10;

  /** What was started last with {@code &} ends with the shell. */
  private static final String END = "trap 'kill $! 2>/dev/null || true' EXIT\n";

  /** What commands said, and how the last one ended. */
  record Said(int exitCode, String text) {}

  interface Shell {
    Said type(String commands) throws IOException, InterruptedException;
  }

  /** On a busy machine, a search may ask for more time. It then continues where it has stopped. */
  static Said search(Shell shell, String commands) throws IOException, InterruptedException {
    Said said = shell.type(commands);
    for (int more = 0;
        more < 4 && said.text().contains("a larger --time-budget may help");
        more++) {
      String options = said.text().replaceFirst("(?s).*\nresume: +\\S+([^\n]*).*", "$1");
      said = shell.type("assay" + options + " --time-budget 1m");
    }
    return said;
  }

  static Checkout create(Path folder) throws IOException {
    Files.createDirectories(folder.resolve("target"));
    Path dist = folder.resolve("target/dist");
    Files.createSymbolicLink(dist, AssayProcess.distribution());
    String script =
        """
        #!/bin/sh
        exec %s %s -XX:+UseSerialGC \\
          --enable-native-access=ALL-UNNAMED \\
          -Dassay.home=%s -Dassay.dist=%s -cp %s dev.assay.cli.Main "$@"
        """
            .formatted(
                PastedCommand.quoted(AssayProcess.java()),
                AssayProcess.options().stream()
                    .map(PastedCommand::quoted)
                    .collect(Collectors.joining(" ")),
                PastedCommand.quoted(folder.toString()),
                PastedCommand.quoted(dist.toString()),
                PastedCommand.quoted(dist + "/lib/*"));
    Path assay = folder.resolve("assay");
    Files.writeString(assay, script);
    assertThat(assay.toFile().setExecutable(true)).isTrue();
    return new Checkout(folder);
  }

  /**
   * A PATH that starts with a folder, and prefers the distribution's programs, such as the Python
   * that has its packages. Java and Maven remain those of this build.
   */
  static String path(Path first) throws IOException {
    Path maven = Files.createDirectories(first.resolve("target/maven"));
    if (Program.isThere("mvn") && Files.notExists(maven.resolve("mvn"))) {
      Files.createSymbolicLink(maven.resolve("mvn"), Path.of(Program.path("mvn")));
    }
    Path java = Path.of(System.getProperty("java.home"), "bin");
    return "%s:%s:%s:/usr/bin:%s".formatted(first, java, maven, System.getenv("PATH"));
  }

  /** Has a shell carry commands out in a folder, which ends with the first one that fails. */
  static Said type(Path where, String commands, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path log = Files.createTempFile(where, "typed", ".log");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-e", "-c", END + commands)
            .directory(where.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    Process shell = builder.start();
    try {
      assertThat(shell.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).as("ends: %s", commands).isTrue();
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
    return new Said(shell.exitValue(), Files.readString(log));
  }
}
