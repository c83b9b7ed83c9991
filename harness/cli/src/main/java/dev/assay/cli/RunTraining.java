package dev.assay.cli;

import dev.assay.engine.backend.Backends;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The training run for the AOT cache of the commands that start clusters: one run on real time, and
 * one of a description on virtual time if the machine allows it. Their verdicts do not matter. The
 * argument is a scratch folder.
 */
public final class RunTraining {
  /** The JDK's web server stands in for a node, and the client answers without asking it. */
  private static final String DESCRIPTION =
      """
      name: training
      port: 7000
      command: exec '%s/bin/jwebserver' -J-Xint -b {{host}} -p {{port}}
      hooks: {leader: "test {{name}} = n1"}
      client: {program: exec sh client.sh}
      claims: {failover: none}
      """
          .formatted(System.getProperty("java.home"));

  private static final String CLIENT =
      """
      echo '{"operations":["read","write"]}'
      while read -r line; do
        id=${line#*:}
        echo "{\\"id\\":${id%%,*},\\"type\\":\\"ok\\",\\"value\\":null}"
      done
      """;

  private static final String SCHEDULE =
      """
      workload=register
      nodes=1
      pause 100 100 roles=n1
      power-loss 300 100 roles=n1
      """;

  private RunTraining() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    run(folder, "--cluster process --workload register --faults none --time-limit 1s");
    if (Backends.VIRTUAL.unavailable().isEmpty()) {
      Files.writeString(folder.resolve("client.sh"), CLIENT);
      run(
          folder,
          "--cluster virtual --rate 20",
          "--file=" + Files.writeString(folder.resolve("assay.yaml"), DESCRIPTION),
          "--schedule=" + Files.writeString(folder.resolve("faults"), SCHEDULE));
    }
    System.exit(0);
  }

  private static void run(Path folder, String options, String... files) {
    List<String> words = new ArrayList<>(List.of("run", "--seed=1", "--out=" + folder));
    words.addAll(List.of(options.split(" ", -1)));
    words.addAll(List.of(files));
    if (Main.execute(words.toArray(String[]::new)) > ExitCode.UNKNOWN) {
      throw new IllegalStateException("failed: " + words);
    }
  }
}
