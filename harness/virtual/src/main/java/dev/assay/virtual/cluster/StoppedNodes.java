package dev.assay.virtual.cluster;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.core.run.PastedCommand;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.linux.RootFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Saves the nodes of a run that has reached its stop: their data, and their processes. */
record StoppedNodes(Path folder, RootFolder root) {
  /** Returns lines for the user. */
  List<String> save(Guest guest, Path data) throws IOException {
    Path own = Files.createDirectories(folder.resolve(guest.name));
    List<String> lines = new ArrayList<>();
    if (Files.isDirectory(data, LinkOption.NOFOLLOW_LINKS)) {
      copy(data, own.resolve("data"));
      lines.add("%s's data: %s".formatted(guest.name, own.resolve("data")));
    }
    guest
        .writeCores(own, path -> root.real(guest.name, path))
        .forEach((core, program) ->
            lines.add(
                "%s's process: gdb %s %s"
                    .formatted(
                        guest.name,
                        PastedCommand.quoted(program),
                        PastedCommand.quoted("" + core))));
    if (guest.threadCount() == 0) {
      lines.add(guest.name + " is down");
    }
    return lines;
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> tree = Files.walk(from)) {
      for (Path each : tree.toList()) {
        var file = Files.readAttributes(each, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!file.isOther() && !each.endsWith(DirectDisk.PROBE)) {
          Files.copy(each, to.resolve(from.relativize(each)), LinkOption.NOFOLLOW_LINKS);
        }
      }
    }
  }
}
