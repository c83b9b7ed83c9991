package dev.assay.cluster.ssh;

import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.linux.Libraries;
import dev.assay.cluster.linux.Program;
import dev.assay.core.fault.ActionKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Asks a host's dynamic loader about copied files, which may need a newer C library. */
final class Loader {
  private static final Pattern MISSING =
      Pattern.compile("(?<=: version `)[^']+(?=' not found)|\\S+(?= => not found)");

  private Loader() {}

  /** The faults whose library cannot be loaded here, each with the reason. */
  static Map<ActionKind, String> lacking() throws IOException, InterruptedException {
    Map<ActionKind, String> lacking = lacking(NodeDisks.actions(), NodeDisk.LIBRARIES, "fuse3");
    lacking.putAll(lacking(NodeClocks.actions(), List.of(NodeClocks.LIBRARY), "libfaketime"));
    return lacking;
  }

  private static Map<ActionKind, String> lacking(
      Set<ActionKind> kinds, List<String> names, String provider)
      throws IOException, InterruptedException {
    Optional<Path> library =
        Libraries.folders().stream()
            .flatMap(folder -> names.stream().map(folder::resolve))
            .filter(Files::isReadable)
            .findFirst();
    String missing = library.isEmpty() ? "" : missing(library.get(), "");
    Map<ActionKind, String> lacking = new TreeMap<>();
    if (!missing.isEmpty()) {
      String why =
          "it needs the host's own package %s, since %s requires %s"
              .formatted(provider, library.orElseThrow().getFileName(), missing);
      kinds.forEach(kind -> lacking.put(kind, why));
    }
    return lacking;
  }

  /** A library or version that a program of a {@link Shipment} lacks here, or empty. */
  static String missing(Path program) throws IOException, InterruptedException {
    Path bundle = program.resolve("../..").normalize();
    Path wrapped = bundle.resolve("real/" + program.getFileName());
    return missing(Files.exists(wrapped) ? wrapped : program, bundle + "/lib");
  }

  private static String missing(Path file, String libraries)
      throws IOException, InterruptedException {
    // ldd only names the loader: it is a script, and the copied libraries could break its shell.
    String script =
        """
        l=$(ldd "$0" 2>&1 | grep -o '/[^ :]*/ld-[^ :]*' | tail -n 1)
        [ -z "$l" ] || LD_TRACE_LOADED_OBJECTS=1 "$l" --library-path "$1" "$0" || true
        """;
    String listing =
        Program.run("", List.of("sh", "-c", script, "" + file, libraries), Map.of("LC_ALL", "C"));
    return MISSING.matcher(listing).results().map(found -> found.group()).findFirst().orElse("");
  }
}
