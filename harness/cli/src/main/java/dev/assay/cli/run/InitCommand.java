package dev.assay.cli.run;

import dev.assay.cli.output.ExitCode;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes the example of a system of one's own, as a beginning of the user's. */
@Command(
    name = "init",
    description = "Writes the skeleton of a test of your own server.",
    mixinStandardHelpOptions = true)
public final class InitCommand implements Callable<Integer> {
  private static final String SKELETON = "skeleton/";
  private static final String README = "README.md";

  /** The files of examples/own-server, which are part of the command line's jar. */
  private static final List<String> FILES =
      List.of(
          README,
          "build.sh",
          "pom.xml",
          "client.py",
          "src/main/java/own/HttpRegisters.java",
          "src/main/java/own/Server.java",
          "src/main/java/own/package-info.java",
          "src/main/resources/META-INF/services/dev.assay.plugin.OwnServer");

  private static final Pattern LINK = Pattern.compile("]\\(\\.\\./\\.\\./([^)]*)\\)");

  @Parameters(paramLabel = "DIR", description = "The folder, which is new or empty.")
  private Path folder = Path.of("");

  @Override
  public Integer call() throws IOException {
    requireEmpty();
    Path home = Path.of(System.getProperty("assay.home", "")).toAbsolutePath().normalize();
    for (String file : FILES) {
      write(folder.resolve(file), located(text(file), home));
    }
    System.out.printf("written to %s; %s there says how to go on%n", folder, README);
    return ExitCode.VALID;
  }

  private void requireEmpty() {
    try {
      if (Files.exists(folder)) {
        try (Stream<Path> inside = Files.list(folder)) {
          if (inside.findAny().isPresent()) {
            throw new OutputException(folder + " is not empty", new IOException("not empty"));
          }
        }
      }
    } catch (IOException notListed) {
      throw OutputException.cannotWrite(folder, notListed);
    }
  }

  private static String text(String file) throws IOException {
    try (InputStream in = InitCommand.class.getResourceAsStream(SKELETON + file)) {
      if (in == null) {
        throw new IOException("the file " + file + " is missing in Assay's own jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * The folder may be anywhere: what the example says of its place is said in full, in a link, a
   * command, a script or a pom as each of them takes a name with blanks and quotes.
   */
  static String located(String text, Path home) {
    boolean release = Files.exists(home.resolve("VERSION"));
    String tool = PastedCommand.quoted(home.resolve(release ? "bin/assay" : "assay").toString());
    String jdk = PastedCommand.quoted(System.getProperty("java.home"));
    return LINK.matcher(text)
        .replaceAll(link -> Matcher.quoteReplacement("](<" + home + "/" + link.group(1) + ">)"))
        .replace(
            "${project.basedir}/../..", home.toString().replace("&", "&amp;").replace("<", "&lt;"))
        .replace("${ASSAY:-../..}", "${ASSAY:-" + PastedCommand.quoted(home.toString()) + "}")
        .replace("../../assay", tool)
        .replace(
            "${assay.home}/target/dist", release ? "${assay.home}" : "${assay.home}/target/dist")
        .replace("\njdk=\n", "\njdk=" + jdk + "\n");
  }

  private static void write(Path file, String text) {
    OutputException.unlessWritten(
        file,
        () -> {
          Files.createDirectories(file.resolveSibling(""));
          Files.writeString(file, text);
        });
  }
}
