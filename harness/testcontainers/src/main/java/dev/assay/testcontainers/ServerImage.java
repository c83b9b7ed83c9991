package dev.assay.testcontainers;

import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.cluster.docker.ImageBuilder;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.run.RunFiles;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.engine.system.Systems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.testcontainers.utility.LazyFuture;

/**
 * Builds the reference server's image from the jars inside this one, so that the versions on a
 * test's class path do not matter.
 */
final class ServerImage extends LazyFuture<String> {
  static final List<String> COMMAND =
      Stream.of(
              List.of(Image.JAVA + "/bin/java", "-Xmx512m", "-Dsun.net.inetaddr.negative.ttl=0"),
              JvmFlags.of("collector", "quick", "node", "unsafe"),
              List.of("-cp", Image.LIBRARY + "/*", "dev.assay.server.runtime.Main"))
          .flatMap(List::stream)
          .toList();

  @Override
  protected String resolve() {
    try (ContainerEngine engine = ContainerEngine.open()) {
      Path folder = Files.createTempDirectory("assay-image");
      try {
        List<String> modules =
            Systems.client("reference")
                .define(Map.of())
                .server()
                .image(Map.of())
                .orElseThrow()
                .modules();
        return ImageBuilder.ensure(
            engine, Image.ofJava("assay-server", modules, unpacked(folder)), folder);
      } finally {
        RunFiles.delete(folder);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private static List<Path> unpacked(Path folder) throws IOException {
    Path own =
        Path.of(
            URI.create(
                ServerImage.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    try (FileSystem jar = FileSystems.newFileSystem(own);
        Stream<Path> inside = Files.list(jar.getPath("META-INF", "server"))) {
      List<Path> jars = new ArrayList<>();
      for (Path each : inside.sorted().toList()) {
        jars.add(Files.copy(each, folder.resolve(String.valueOf(each.getFileName()))));
      }
      return jars;
    }
  }
}
