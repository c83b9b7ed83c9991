package dev.assay.engine;

import dev.assay.core.run.OutputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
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
 * They detect accidental changes, and every run on virtual time can afford them. An archive has
 * SHA-256 instead, with which they can be compared too.
 */
public final class ProgramChecksums {
  /** A description's folder may also hold data, which would take too long to read. */
  private static final long LARGEST_FILE = 1L << 30;

  private static final int SHA256_DIGITS = 64;

  private final Map<String, Set<String>> byName = new TreeMap<>();
  private final List<Path> files = new ArrayList<>();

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
        files.add(file);
      } catch (IOException _) {
        // It cannot be compared.
      }
    }
  }

  /** Adds a file of another machine. */
  public void add(Path file, String sha256) {
    put("" + file.getFileName(), sha256);
  }

  public static String sha256(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file);
        var in = new DigestInputStream(bytes, MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private void put(String name, String checksum) {
    byName.computeIfAbsent(name, _ -> new TreeSet<>()).add(checksum);
  }

  /** The names in both lists whose files differ. Two runs may use more or fewer of one name. */
  public List<String> changedSince(ProgramChecksums earlier) throws IOException {
    List<String> changed = new ArrayList<>();
    for (Map.Entry<String, Set<String>> each : byName.entrySet()) {
      Set<String> before = earlier.byName.getOrDefault(each.getKey(), Set.of());
      boolean ofArchive = before.stream().anyMatch(sum -> sum.length() == SHA256_DIGITS);
      Set<String> now = ofArchive ? sha256OfAll(each.getKey()) : each.getValue();
      if (!now.containsAll(before) && !before.containsAll(now)) {
        changed.add(each.getKey());
      }
    }
    return changed;
  }

  /** Whether there is a checksum for this file's name. */
  public boolean has(Path file) {
    return byName.containsKey("" + file.getFileName());
  }

  /** Whether {@code copy}, under any name, has the content that {@code file} had. */
  public boolean matches(Path file, Path copy) throws IOException {
    ProgramChecksums now = new ProgramChecksums();
    now.add(copy);
    Set<String> sums = now.sha256OfAll("" + copy.getFileName());
    now.byName.values().forEach(sums::addAll);
    return byName.getOrDefault("" + file.getFileName(), Set.of()).stream().anyMatch(sums::contains);
  }

  private Set<String> sha256OfAll(String name) throws IOException {
    Set<String> sums = new TreeSet<>();
    for (Path file : files.stream().filter(it -> it.endsWith(name)).toList()) {
      sums.add(sha256(file));
    }
    return sums;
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
