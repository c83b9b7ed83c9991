package dev.assay.engine;

import dev.assay.core.run.OutputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Quick checksums of a run's programs, by file name, since the folders differ between machines.
 * They detect accidental changes, and every run on virtual time can afford them.
 */
public final class ProgramChecksums {
  /** A description's folder may also hold data, which would take too long to read. */
  private static final long LARGEST_FILE = 1L << 30;

  private final Map<String, Set<String>> byName = new TreeMap<>();

  /** The programs as {@code programs.txt} names them, which is relative to {@code here}. */
  public static ProgramChecksums of(Collection<String> programs, Path here) {
    ProgramChecksums all = new ProgramChecksums();
    for (String name : programs) {
      try {
        all.add(here.resolve(source(name)));
      } catch (InvalidPathException _) {
        // Java cannot open a file whose name is not in its encoding.
      }
    }
    return all;
  }

  /** Python's cache stands for its source. */
  public static String source(String program) {
    return program.replaceFirst("__pycache__/([^/.]+)\\.[^/]*\\.pyc$", "$1.py");
  }

  /** Adds a file, if it can be read. */
  public void add(Path file) {
    if (Files.isRegularFile(file) && file.toFile().length() <= LARGEST_FILE) {
      CRC32C checksum = new CRC32C();
      try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
        in.transferTo(OutputStream.nullOutputStream());
        put("" + file.getFileName(), Long.toHexString(checksum.getValue()));
      } catch (IOException _) {
        // It cannot be compared.
      }
    }
  }

  /** Adds a file of which only this is known: it differs from the one on this machine. */
  public void addChanged(Path file) {
    put("" + file.getFileName(), "changed");
  }

  private void put(String name, String checksum) {
    byName.computeIfAbsent(name, _ -> new TreeSet<>()).add(checksum);
  }

  /** The names in both lists whose files differ. Two runs may use more or fewer of one name. */
  public List<String> changedSince(ProgramChecksums earlier) {
    return byName.entrySet().stream()
        .filter(now -> {
          Set<String> before = earlier.byName.getOrDefault(now.getKey(), Set.of());
          return !now.getValue().containsAll(before) && !before.containsAll(now.getValue());
        })
        .map(Map.Entry::getKey)
        .toList();
  }

  public void write(Path file) {
    List<String> lines =
        byName.entrySet().stream()
            .flatMap(each -> each.getValue().stream().map(sum -> sum + " " + each.getKey()))
            .toList();
    OutputException.unlessWritten(file, () -> Files.write(file, lines));
  }

  /** Empty if there is no such file. */
  public static Optional<ProgramChecksums> read(Path file) {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    ProgramChecksums all = new ProgramChecksums();
    NoInputException.unlessRead(file, () -> Files.readAllLines(file)).stream()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> all.put(words[1], words[0]));
    return Optional.of(all);
  }
}
