package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The class-data archive of a search, on a copy of ZooKeeper that has no archive of its own. */
@Tag("slow")
final class ClassArchiveIT {
  private static final Pattern CALLS = Pattern.compile("of ([\\d,]+) system calls");

  @TempDir private Path folder;

  @Test
  void aStartFromTheArchiveIsCheaperAndAnotherProcessReplaysItExactly()
      throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    Path jars = Files.createDirectories(folder.resolve("own/copy/lib"));
    Path bundled = SourceTree.ofProject().root().resolve("target/dist/servers/zookeeper");
    try (Stream<Path> all = Files.list(bundled)) {
      for (Path jar : all.toList()) {
        Files.copy(jar, jars.resolve(jar.getFileName()));
      }
    }
    String run =
        "run --system zookeeper --cluster virtual --seed 1 --schedule s --set jars=" + jars;

    long plain = calls(scripted(run, ""));
    String archived = scripted(run, "classArchive=true\n");

    assertThat(archived).contains("making a class-data archive").doesNotContain("start without");
    assertThat(calls(archived)).isLessThan(plain * 9 / 10);
    assertThat(assay("run --replay results/latest")).contains("equal to the replayed run's");
  }

  /** The first option refuses the listing, the second ignores the archive, the third dies of it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "java -XX:AOTCache=missing.aot",
        "java -Xshare:on -XX:-UseCompressedOops",
        "env _JAVA_OPTIONS=\"$_JAVA_OPTIONS -Xshare:on -XX:+UseCompactObjectHeaders\" java"
      })
  void aServerWhoseOptionsConflictWithTheArchiveStartsWithoutIt(String java)
      throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    Path own = Files.createDirectories(folder.resolve("own/described"));
    Path jars = SourceTree.ofProject().root().resolve("target/dist/servers/zookeeper");
    Files.writeString(
        own.resolve("assay.yaml"),
        """
        name: one
        port: 2181
        programs: [java]
        command: >
          PATH=%s/bin:$PATH; exec %s -Dzookeeper.admin.enableServer=false
          '-Dzookeeper.4lw.commands.whitelist=*' -cp '%s/*'
          org.apache.zookeeper.server.ZooKeeperServerMain {{port}} {{data}}
        client: {protocol: zookeeper}
        """
            .formatted(System.getProperty("java.home"), java, jars));
    String run = "run --file own/described/assay.yaml --cluster virtual --seed 1 --schedule s";

    assertThat(scripted(run, "classArchive=true\n")).contains("start without a class-data archive");
  }

  /** The clients work only briefly, so that most of the system calls are those of the start. */
  private String scripted(String command, String key) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("s"), key + "nodes=1\nconcurrency=1\nrate=20\nmillis=300\n");
    return assay(command);
  }

  private String assay(String command) throws IOException, InterruptedException {
    AssayProcess done = AssayProcess.run(folder, command.split(" "));
    assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
    return done.out() + done.err();
  }

  private static long calls(String output) {
    Matcher found = CALLS.matcher(output);
    assertThat(found.find()).as(output).isTrue();
    return Long.parseLong(found.group(1).replace(",", ""));
  }
}
