package dev.assay.engine.workload;

import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.Workload;
import dev.assay.engine.NoInputException;
import dev.assay.plugin.OwnServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/** The jar of {@code --plugin}, which may hold systems, workloads or both. */
public final class PluginJar {
  private PluginJar() {}

  /** Throws {@link NoInputException} unless the file is a jar. The loader is never closed. */
  public static ClassLoader loader(String plugin) {
    Path jar = Path.of(plugin);
    return NoInputException.unlessRead(
        jar,
        () -> {
          open(jar).close();
          return new URLClassLoader(
              new URL[] {jar.toUri().toURL()}, PluginJar.class.getClassLoader());
        });
  }

  /** Whether the file is a jar that lists workloads; runs none of its code. */
  public static boolean hasWorkloads(String plugin) {
    return lists(plugin, Workload.class);
  }

  /** Whether a plugin is given and is meant to supply the system; runs none of its code. */
  public static boolean hasSystem(String plugin) {
    return !plugin.isEmpty()
        && (!hasWorkloads(plugin)
            || lists(plugin, OwnServer.class)
            || lists(plugin, SystemUnderTest.class));
  }

  private static boolean lists(String plugin, Class<?> service) {
    try (JarFile jar = open(Path.of(plugin))) {
      return jar.getEntry("META-INF/services/" + service.getName()) != null;
    } catch (IOException _) {
      // An unreadable jar is reported when it is loaded.
      return false;
    }
  }

  private static JarFile open(Path jar) throws IOException {
    if (!Files.isRegularFile(jar)) {
      throw new IOException(Files.exists(jar) ? "it is not a file" : "it does not exist");
    }
    return new JarFile(jar.toFile());
  }
}
