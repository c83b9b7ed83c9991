package dev.assay.cluster.linux;

import dev.assay.core.proc.KernelText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The host's mount table. */
public final class Mounts {
  private static final Path TABLE = Path.of("/proc/self/mounts");
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final String SPACE = "\\040";

  private Mounts() {}

  /** Its lines: source, mount point, type, options. */
  public static List<String> table() throws IOException {
    return KernelText.lines(TABLE);
  }

  /** The mount points of a source. */
  public static List<Path> of(String source) throws IOException {
    return table().stream()
        .map(line -> line.split(" ", -1))
        .filter(words -> words.length > 1 && words[0].equals(source))
        .map(words -> Path.of(words[1].replace(SPACE, " ")))
        .toList();
  }

  /** All mount points; none on a system without a mount table. */
  public static Set<String> points() throws IOException {
    if (!Files.exists(TABLE)) {
      return Set.of();
    }
    // The table escapes white space and backslashes in octal, as Java does.
    return Stream.of(new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8).split("\n"))
        .map(line -> line.split(" ", -1))
        .filter(words -> words.length > 1)
        .map(words -> words[1].translateEscapes())
        .collect(Collectors.toSet());
  }

  /** Unmounts lazily, even if the mount is in use; returns whether that succeeded. */
  public static boolean detach(Path mount) throws InterruptedException {
    String place = mount.toString();
    for (List<String> words :
        List.of(List.of("umount", "-l", place), List.of("fusermount3", "-u", "-z", place))) {
      try {
        if (Program.succeeds(words, LIMIT)) {
          return true;
        }
      } catch (IOException _) {
        // The other program may be installed, or permitted.
      }
    }
    return false;
  }
}
