package dev.assay.cluster.ssh;

import dev.assay.cluster.disk.NodeDisk;
import dev.assay.core.run.HostClock;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.spi.SystemUnderTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A remote node's folder in the run's folder. The system writes its configuration here, from where
 * it goes to the host with the host's paths; the host's logs and data come back.
 */
final class NodeMirror {
  private static final long MOST_CONFIGURATION_BYTES = 8 << 20;
  private static final long MOST_RECEIVED_BYTES = 8L << 30;

  private final Path folder;
  private final UnaryOperator<String> toHost;
  private final Map<Path, FileTime> sent = new HashMap<>();
  private final Set<String> fetched = new HashSet<>(Set.of(HostClock.FILE));
  private final AtomicLong received = new AtomicLong();

  NodeMirror(Path folder, UnaryOperator<String> toHost) {
    this.folder = folder;
    this.toHost = toHost;
  }

  /** A command that the system has just returned, and the files that it wrote, for the host. */
  synchronized HarnessCalls.Launch launch(SystemUnderTest.Command command, List<String> path)
      throws IOException {
    List<String> words = new ArrayList<>(command.words());
    words.replaceAll(toHost);
    if (words.getFirst().endsWith("/bin/java")) {
      // Or Java would write to /tmp.
      words.addAll(1, JvmFlags.of("sandboxed"));
    }
    Map<String, String> environment = new TreeMap<>(command.environment());
    environment.replaceAll((_, value) -> toHost.apply(value));
    List<String> folders = new ArrayList<>();
    List<HarnessCalls.NodeFile> files = new ArrayList<>();
    long bytes = 0;
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.toList()) {
        String name = folder.relativize(file).toString();
        if (Files.isDirectory(file)) {
          folders.add(name);
        } else if (!NodeReporter.LOGS.contains(name) && !fetched.contains(name)) {
          bytes += Files.size(file);
          if (bytes > MOST_CONFIGURATION_BYTES) {
            throw new IOException("the configuration in " + folder + " exceeds 8 MiB");
          }
          files.add(file(name, file));
        }
      }
    }
    var rewritten = new SystemUnderTest.Command(words, environment);
    return new HarnessCalls.Launch(rewritten, path, folders, files);
  }

  private HarnessCalls.NodeFile file(String name, Path file) throws IOException {
    FileTime time = Files.getLastModifiedTime(file);
    byte[] content;
    try {
      content = toHost.apply(Files.readString(file)).getBytes(StandardCharsets.UTF_8);
    } catch (CharacterCodingException _) {
      content = Files.readAllBytes(file);
    }
    boolean changed = !time.equals(sent.put(file, time));
    return new HarnessCalls.NodeFile(name, content, Files.isExecutable(file), changed);
  }

  /** Stores a copy of a host's file, atomically. It is never sent back. */
  synchronized void replace(String name, byte[] content) throws IOException {
    fetched.add(name);
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    Path next = Files.write(file.resolveSibling(".next"), content);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Stores a part of a log or of a data file; a host can write nowhere else. */
  void write(String name, long offset, byte[] gzipped) throws IOException {
    Path file = folder.resolve(name).normalize();
    if (!NodeReporter.LOGS.contains(name) && !file.startsWith(folder.resolve(NodeDisk.DATA))) {
      throw new IOException("the host sent " + name + ", which is neither a log nor node data");
    }
    byte[] bytes;
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzipped))) {
      bytes = in.readNBytes(NodeReporter.CHUNK_BYTES);
    }
    if (received.addAndGet(bytes.length) > MOST_RECEIVED_BYTES || offset > MOST_RECEIVED_BYTES) {
      throw new IOException("the logs and data of a node exceed 8 GiB");
    }
    Files.createDirectories(file.resolveSibling(""));
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.setLength(offset);
      out.seek(offset);
      out.write(bytes);
    }
  }
}
