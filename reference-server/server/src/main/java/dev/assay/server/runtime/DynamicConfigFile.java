package dev.assay.server.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a reconfiguration's members to {@code zoo.cfg.dynamic.VERSION}, and points {@code zoo.cfg}
 * to that file. As in ZooKeeper, earlier files remain, and a {@code zoo.cfg} that lists servers is
 * first copied to {@code zoo.cfg.bak}. The data has the members too, so a failure only causes a
 * warning.
 */
final class DynamicConfigFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DynamicConfigFile.class);
  private static final Pattern SERVER = setting("server\\.\\d+");
  private static final Pattern POINTER = setting(ZooCfgParser.DYNAMIC);

  private final ServerConfig config;

  /** Only the newest configuration waits. */
  private final ExecutorService writer =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofPlatform().daemon().factory(),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  DynamicConfigFile(ServerConfig config) {
    this.config = config;
  }

  private static Pattern setting(String key) {
    return Pattern.compile("\\s*" + key + "[\\s=:].*", Pattern.DOTALL);
  }

  /** Returns at once. */
  void update(long version, SortedMap<Integer, String> servers) {
    LOG.info("the members, at version {}: {}", Long.toHexString(version), servers);
    config
        .file()
        .filter(_ -> !config.keepsPeerAddresses())
        .ifPresent(file ->
            writer.execute(() -> {
              try {
                write(file.toRealPath(), version, servers);
              } catch (IOException e) {
                LOG.warn(
                    "cannot update the members in {}, so only the data has them: {}",
                    file,
                    e.toString());
              }
            }));
  }

  private void write(Path file, long version, SortedMap<Integer, String> servers)
      throws IOException {
    Path dynamic =
        file.resolveSibling(file.getFileName() + ".dynamic." + Long.toHexString(version));
    StringBuilder text = new StringBuilder();
    withOwnLine(servers).forEach((id, line) -> text.append("server." + id + "=" + line + "\n"));
    replace(dynamic, text.toString().getBytes(StandardCharsets.ISO_8859_1), file);
    byte[] before = Files.readAllBytes(file);
    // Latin-1 keeps the bytes of the other lines, whatever their encoding.
    List<String> settings =
        List.of(new String(before, StandardCharsets.ISO_8859_1).split("(?<=\n)(?<!\\\\\r?\n)", -1));
    if (settings.stream().anyMatch(SERVER.asMatchPredicate())) {
      replace(file.resolveSibling(file.getFileName() + ".bak"), before, file);
    }
    StringBuilder kept = new StringBuilder();
    settings.stream()
        .filter(SERVER.asMatchPredicate().or(POINTER.asMatchPredicate()).negate())
        .forEach(kept::append);
    kept.append(kept.toString().endsWith("\n") ? "" : "\n")
        .append(ZooCfgParser.DYNAMIC)
        .append('=');
    dynamic
        .toString()
        .chars()
        .forEach(c ->
            kept.append(
                c == '\\' || c < ' ' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c)));
    replace(file, kept.append('\n').toString().getBytes(StandardCharsets.ISO_8859_1), file);
  }

  /**
   * A server needs its own line to start, even after its removal, and must not lose its client
   * ports.
   */
  private SortedMap<Integer, String> withOwnLine(SortedMap<Integer, String> servers) {
    String old = config.core().members().servers().getOrDefault(config.node(), "");
    String[] given =
        servers
            .getOrDefault(config.node(), old.replace(":participant", ":observer"))
            .split(";", -1);
    List<String> parts = new ArrayList<>(List.of(given));
    Stream.of(old.split(";", -1)).skip(given.length).forEach(parts::add);
    SortedMap<Integer, String> all = new TreeMap<>(servers);
    all.put(config.node(), String.join(";", parts));
    return all;
  }

  /**
   * Replaces a file atomically. It gets the permissions of {@code model}, which may hold passwords.
   */
  private static void replace(Path file, byte[] content, Path model) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.copy(
        model, next, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    Files.write(next, content, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel folder = FileChannel.open(file.resolveSibling(""))) {
      folder.force(true);
    }
  }

  @Override
  public void close() {
    writer.shutdown();
    try {
      var _ = writer.awaitTermination(5, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
