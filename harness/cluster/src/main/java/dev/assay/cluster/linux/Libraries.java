package dev.assay.cluster.linux;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the C libraries that faults need are installed. */
public final class Libraries {
  /** The system property that names a folder to search last. */
  public static final String PROPERTY = "assay.libraries";

  private Libraries() {}

  /** The folders to search, in order. */
  public static List<Path> folders() {
    String machine = System.getProperty("os.arch").equals("amd64") ? "x86_64" : "aarch64";
    return Stream.of(
            "/usr/lib/" + machine + "-linux-gnu",
            "/usr/lib64",
            "/usr/lib",
            "/usr/local/lib",
            System.getProperty(PROPERTY))
        .filter(Objects::nonNull)
        .map(Path::of)
        .toList();
  }

  /** The first readable file of this name. */
  public static Optional<Path> find(String name) {
    return folders().stream().map(each -> each.resolve(name)).filter(Files::isReadable).findFirst();
  }
}
