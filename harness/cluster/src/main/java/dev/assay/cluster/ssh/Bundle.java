package dev.assay.cluster.ssh;

import dev.assay.cluster.EnvironmentException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Files that are copied to a host together, into a folder named by their checksum. */
final class Bundle {
  /** The last entry; {@code tar} does not always notice that an archive is cut short. */
  static final String COMPLETE = ".complete";

  private static final long MOST_BYTES = 2L << 30;
  private static final int MOST_FILES = 50_000;
  private static final int DIGITS = 20;

  /** The CRC of each file read so far, by its path, size and time. */
  private static final Map<String, Long> CRCS = new ConcurrentHashMap<>();

  private final SortedMap<String, Path> files;
  private final SortedMap<String, String> scripts;
  private final String checksum;

  /** Takes files and the texts of scripts, each by its name in the bundle. */
  Bundle(Map<String, Path> files, Map<String, String> scripts) throws IOException {
    this.files = new TreeMap<>(files);
    this.scripts = new TreeMap<>(scripts);
    StringBuilder all = new StringBuilder(this.scripts.toString());
    for (Map.Entry<String, Path> each : this.files.entrySet()) {
      Path file = each.getValue();
      // Java rejects an AOT cache if a jar's time differs, so the time is part of the identity.
      String stamp =
          Files.size(file) + " " + Files.getLastModifiedTime(file) + " " + Files.isExecutable(file);
      all.append(each.getKey() + " " + stamp + " " + crc(file, file + " " + stamp) + "\n");
    }
    try {
      byte[] bytes = all.toString().getBytes(StandardCharsets.UTF_8);
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
      this.checksum = HexFormat.of().formatHex(digest).substring(0, DIGITS);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The readable files below a folder, without the files and folders that {@code skip} names. */
  static Bundle of(Path folder, Predicate<Path> skip) throws IOException {
    Map<String, Path> files = new TreeMap<>();
    Deque<Path> open = new ArrayDeque<>(List.of(folder));
    long bytes = 0;
    for (int seen = 0; !open.isEmpty(); seen++) {
      Path next = open.remove();
      if (Files.isDirectory(next) && Files.isReadable(next)) {
        try (Stream<Path> entries = Files.list(next)) {
          entries.filter(skip.negate()).forEach(open::add);
        }
      } else if (Files.isRegularFile(next) && Files.isReadable(next)) {
        files.put(folder.relativize(next).toString(), next);
        bytes += Files.size(next);
      }
      if (bytes > MOST_BYTES || seen > MOST_FILES) {
        throw new EnvironmentException(
            folder + " is too large to copy to the hosts: the limits are 2 GiB and 50,000 files");
      }
    }
    return new Bundle(files, Map.of());
  }

  private static long crc(Path file, String key) throws IOException {
    Long known = CRCS.get(key);
    if (known != null) {
      return known;
    }
    CRC32C crc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(1 << 17);
    try (FileChannel in = FileChannel.open(file)) {
      while (in.read(buffer.clear()) >= 0) {
        crc.update(buffer.flip());
      }
    }
    if (CRCS.size() > MOST_FILES) {
      CRCS.clear();
    }
    CRCS.put(key, crc.getValue());
    return crc.getValue();
  }

  String checksum() {
    return checksum;
  }

  /** Writes it as a tar archive, and closes the stream. */
  void write(OutputStream out) throws IOException {
    try (var tar = new TarArchiveOutputStream(new BufferedOutputStream(out, 1 << 16), "UTF-8")) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
      for (Map.Entry<String, Path> each : files.entrySet()) {
        Path file = each.getValue();
        long millis = Files.getLastModifiedTime(file).toMillis();
        tar.putArchiveEntry(
            entry(each.getKey(), Files.size(file), Files.isExecutable(file), millis));
        Files.copy(file, tar);
        tar.closeArchiveEntry();
      }
      Map<String, String> texts = new LinkedHashMap<>(scripts);
      texts.put(COMPLETE, "");
      for (Map.Entry<String, String> each : texts.entrySet()) {
        byte[] bytes = each.getValue().getBytes(StandardCharsets.UTF_8);
        tar.putArchiveEntry(entry(each.getKey(), bytes.length, true, 1_000));
        tar.write(bytes);
        tar.closeArchiveEntry();
      }
    }
  }

  private static TarArchiveEntry entry(String name, long size, boolean executable, long millis) {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setMode(executable ? 0755 : 0644);
    entry.setModTime(millis);
    return entry;
  }
}
