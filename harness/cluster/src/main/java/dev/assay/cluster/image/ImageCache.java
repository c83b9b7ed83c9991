package dev.assay.cluster.image;

import com.google.common.hash.Hashing;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.system.Container;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The unpacked images of this user, by digest. A file in {@code names} leads from an engine's id or
 * an archive's state to its digest, so that neither is read again.
 */
public record ImageCache(Path folder) {
  /** Beyond this number, those are deleted that no run has used for {@link #SPARED}. */
  private static final int KEPT = 8;

  private static final Duration SPARED = Duration.ofDays(1);

  /** An engine's name keeps its image for a whole suite or search. */
  private static final Map<List<?>, String> OF_ENGINE = new HashMap<>();

  private interface Source {
    /** A folder with the saved image, which may be made in this empty one. */
    Path saved(Path scratch) throws IOException;
  }

  /** In {@code $XDG_CACHE_HOME}, or else in {@code ~/.cache}. */
  public static ImageCache ofUser() {
    String home =
        Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"));
    String cache = Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), "");
    return new ImageCache(
        (cache.startsWith("/") ? Path.of(cache) : Path.of(home, ".cache")).resolve("assay/images"));
  }

  /** See {@link Container#image}. Throws {@link EnvironmentException} if it cannot be had. */
  public UnpackedImage get(String image) throws EnvironmentException {
    try {
      synchronized (OF_ENGINE) {
        Files.createDirectories(folder.resolve("names"));
        String digest = Container.isFile(image) ? ofFile(Path.of(image)) : ofEngine(image);
        Path own = folder.resolve(digest);
        Files.setLastModifiedTime(own, FileTime.from(Instant.now()));
        return new UnpackedImage(
            digest,
            new RootedFolder(own.resolve("root").toRealPath()),
            SavedImage.json(own.resolve("config.json")).path("config"));
      }
    } catch (IOException e) {
      throw new EnvironmentException(
          "cannot use the image %s: %s".formatted(image, ErrorText.message(e)), e);
    }
  }

  private String ofFile(Path file) throws IOException {
    if (Files.notExists(file)) {
      throw new IOException("there is no such file");
    }
    if (Files.isDirectory(file)) {
      String digest = SavedImage.in(file).digest();
      return Files.isDirectory(folder.resolve(digest)) ? digest : unpack(_ -> file);
    }
    var state = Files.readAttributes(file, "unix:dev,ino,size,ctime");
    return named(
        new TreeMap<>(state).toString(),
        scratch -> {
          try (InputStream in = Files.newInputStream(file)) {
            var _ = new Layers(scratch).apply(in);
            return scratch;
          }
        });
  }

  private String ofEngine(String name) throws IOException {
    String known = OF_ENGINE.get(List.of(folder, name));
    if (known != null && Files.isDirectory(folder.resolve(known))) {
      return known;
    }
    try (ContainerEngine engine = ContainerEngine.open()) {
      String id = engine.imageId(name);
      String digest =
          named(
              id,
              scratch -> {
                try (InputStream in = engine.save(id)) {
                  var _ = new Layers(scratch).apply(in);
                  return scratch;
                }
              });
      OF_ENGINE.put(List.of(folder, name), digest);
      return digest;
    }
  }

  private String named(String name, Source source) throws IOException {
    Path note =
        folder.resolve("names").resolve(Hashing.sha256().hashUnencodedChars(name).toString());
    String digest = Files.exists(note) ? Files.readString(note) : "";
    if (digest.matches("\\p{XDigit}{64}") && Files.isDirectory(folder.resolve(digest))) {
      return digest;
    }
    return Files.readString(Files.writeString(note, unpack(source)));
  }

  /** Another process may do the same meanwhile, so an image appears in one step. */
  private String unpack(Source source) throws IOException {
    prune();
    Path work = Files.createTempDirectory(folder, "partial-");
    try {
      SavedImage image = SavedImage.in(source.saved(Files.createDirectory(work.resolve("saved"))));
      Path place = folder.resolve(image.digest());
      if (!Files.isDirectory(place)) {
        Path whole = work.resolve("whole");
        image.unpack(Files.createDirectories(whole.resolve("root")));
        Files.copy(image.configuration(), whole.resolve("config.json"));
        if (!whole.toFile().renameTo(place.toFile()) && !Files.isDirectory(place)) {
          throw new IOException("cannot write " + place);
        }
      }
      return image.digest();
    } finally {
      Layers.delete(work);
    }
  }

  private void prune() throws IOException {
    long limit = Instant.now().minus(SPARED).toEpochMilli();
    int images = 0;
    for (File each : newestFirst(folder)) {
      boolean image = each.getName().matches("\\p{XDigit}{64}");
      boolean surplus = image ? ++images >= KEPT : each.getName().startsWith("partial-");
      if (surplus && each.lastModified() < limit) {
        Layers.delete(each.toPath());
      }
    }
    for (File name : newestFirst(folder.resolve("names")).stream().skip(100L * KEPT).toList()) {
      Files.deleteIfExists(name.toPath());
    }
  }

  private static List<File> newestFirst(Path parent) throws IOException {
    try (Stream<Path> all = Files.list(parent)) {
      return all.map(Path::toFile)
          .sorted(Comparator.comparingLong(File::lastModified).reversed())
          .toList();
    }
  }
}
