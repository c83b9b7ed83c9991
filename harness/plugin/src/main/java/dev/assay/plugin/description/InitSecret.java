package dev.assay.plugin.description;

import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * What the hook {@code init} has printed for the later hooks of a run. A file keeps it for the
 * crash states of that run, whose disks it unlocks. Thread-safe.
 */
final class InitSecret {
  static final String PLACEHOLDER = "secret";

  private volatile String text = "";

  String text() {
    return text;
  }

  /** Begins with the secret of the run's crash state, or else with none. */
  void restore(NodePlan first) throws IOException {
    Path stored = RunFiles.secret(run(first).state(), first.name());
    if (text.isEmpty() && Files.isRegularFile(stored)) {
      keep(first, Files.readString(stored));
    }
  }

  /** A repeated call, which finds the cluster initialised and prints nothing, changes nothing. */
  void keep(NodePlan first, String output) throws IOException {
    if (output.length() >= Hook.KEPT_CHARACTERS || output.indexOf('\0') >= 0) {
      throw new IOException("hook init must print text of less than 64 KiB, without NUL bytes");
    }
    if (!output.isBlank()) {
      text = withoutLastLineBreaks(output);
      Path file = RunFiles.secret(run(first).folder(), first.name());
      Files.deleteIfExists(file);
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, text);
      Secrets.rememberOutputs(run(first));
    }
  }

  void forget() {
    text = "";
  }

  private static String withoutLastLineBreaks(String output) {
    int end = output.length();
    while (output.charAt(end - 1) == '\n') {
      end--;
    }
    return output.substring(0, end);
  }

  private static RunFiles run(NodePlan node) {
    return new RunFiles(node.folder().resolveSibling("").resolveSibling(""));
  }
}
