package dev.assay.server.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The training run made when the server or its image is built: three in-process servers elect a
 * leader, and each serves a session that writes and reads. The JVM saves the loaded and linked
 * classes in an AOT cache ({@code -XX:AOTCacheOutput}, JEP 514), which halves the start time.
 */
public final class ImageTraining {
  private static final int SERVERS = 3;
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private ImageTraining() {}

  /**
   * Fails with a non-zero exit code if no server serves within 30 s. The one argument is a folder
   * for the servers' files, which is created, and deleted at the end.
   */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 1) {
      throw new IllegalArgumentException("usage: ImageTraining FOLDER");
    }
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    try {
      run(folder);
    } finally {
      delete(folder);
    }
  }

  private static void run(Path folder) throws IOException {
    List<ServerProcess> servers = new ArrayList<>();
    try {
      for (int node = 1; node <= SERVERS; node++) {
        servers.add(ServerProcess.start(Options.parse(configuration(node, folder))));
      }
      for (ServerProcess server : servers) {
        if (server.awaitServing(DEADLINE).isEmpty()) {
          throw new IOException("no leader within " + DEADLINE + ": " + server.status());
        }
        TrainingSession.askForStatus(server.clientPort());
        TrainingSession.sendEachRequest(server.clientPort());
      }
    } finally {
      servers.forEach(ServerProcess::close);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  /** Writes a configuration file, so that the code that reads one is trained too. */
  private static List<String> configuration(int node, Path folder) throws IOException {
    Properties settings = new Properties();
    for (int member = 1; member <= SERVERS; member++) {
      // Each server has its own loopback address, so there is no need to find free ports.
      settings.setProperty("server." + member, "127.88.0." + member + ":2881:2882");
    }
    settings.setProperty("myid", Integer.toString(node));
    settings.setProperty("dataDir", folder.resolve(Integer.toString(node)).toString());
    settings.setProperty("clientPort", "0");
    settings.setProperty("clientPortAddress", "127.0.0.1");
    settings.setProperty("tickTime", "1000");
    Path file = folder.resolve(node + ".cfg");
    try (OutputStream out = Files.newOutputStream(file)) {
      settings.store(out, null);
    }
    return List.of(file.toString());
  }
}
