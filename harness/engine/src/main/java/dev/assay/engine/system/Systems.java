package dev.assay.engine.system;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.UsageException;
import dev.assay.engine.workload.PluginJar;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.description.Description;
import dev.assay.plugin.system.OwnSystem;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds systems under test, each on its own class path within the distribution. */
public final class Systems {
  /** One for each built-in system, since loading its client library can take seconds. */
  private static final Map<List<Path>, ClassLoader> LOADERS = new HashMap<>();

  private Systems() {}

  /** Throws {@link UsageException}, with the known names, if there is no such system. */
  public static synchronized SystemProvider named(String name) throws IOException {
    Path folder = distribution().resolve("systems").resolve(name);
    if (!name.matches("[a-z0-9-]+") || !Files.isDirectory(folder)) {
      throw UsageException.unknown("system", name, names());
    }
    List<Path> jars = jars(folder);
    ClassLoader loader = LOADERS.get(jars);
    if (loader == null) {
      loader = loader(jars, new SharedClasses());
      LOADERS.put(jars, loader);
    }
    SystemProvider system =
        find(name, loader)
            .orElseThrow(() -> new IOException(folder + " contains no system named " + name));
    return extended(system.withServerJars(jars(server(name))));
  }

  private static SystemProvider extended(SystemProvider system) {
    return SystemExtension.of(system.name()).map(it -> it.extend(system)).orElse(system);
  }

  private static Optional<SystemProvider> find(String name, ClassLoader loader) {
    return ServiceLoader.load(SystemProvider.class, loader).stream()
        .map(ServiceLoader.Provider::get)
        .filter(system -> system.name().equals(name))
        .findFirst();
  }

  /** Loads a system for client use only; the class path suffices, without a distribution. */
  public static SystemProvider client(String name) throws IOException {
    Optional<SystemProvider> found = find(name, Thread.currentThread().getContextClassLoader());
    return found.isPresent() ? extended(found.get()) : named(name);
  }

  /** The user's system, picked by {@code name} if there are several; null for a built-in one. */
  public static @Nullable SystemProvider supplied(RunSpec.Own own, @Nullable String name)
      throws IOException {
    if (!own.file().isEmpty()) {
      return Descriptions.system(Descriptions.read(own.file()));
    }
    if (!own.client().isEmpty()) {
      return Descriptions.system(Description.ofCommands(own.server(), own.client()));
    }
    return PluginJar.hasSystem(own.plugin()) ? plugin(Path.of(own.plugin()), name) : null;
  }

  /** The folder of a system's server: the one with its name, or else the reference server's. */
  private static Path server(String name) {
    Path own = distribution().resolve("servers").resolve(name);
    return Files.isDirectory(own) ? own : distribution().resolve("server");
  }

  public static List<String> names() throws IOException {
    try (Stream<Path> folders = Files.list(distribution().resolve("systems"))) {
      return folders.map(folder -> String.valueOf(folder.getFileName())).sorted().toList();
    }
  }

  private static Path distribution() {
    return distribution(System.getProperties(), System.getenv());
  }

  /** The loader is never closed: classes are loaded throughout the life of the process. */
  private static ClassLoader loader(List<Path> jars, ClassLoader parent) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), parent);
  }

  private static List<Path> jars(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
  }

  /**
   * The classes that a system's module shares with the harness: the SPI, the types in its
   * signatures, and logging. The module has its own versions of everything else, notably client
   * libraries.
   */
  static final class SharedClasses extends ClassLoader {
    private static final List<String> PACKAGES =
        List.of(
            "dev.assay.core.",
            "dev.assay.checker.",
            "dev.assay.plugin.",
            "tools.jackson.",
            "com.fasterxml.jackson.annotation.",
            "org.jspecify.",
            "org.slf4j.");

    SharedClasses() {
      super(ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (PACKAGES.stream().noneMatch(name::startsWith)) {
        throw new ClassNotFoundException(name);
      }
      return Systems.class.getClassLoader().loadClass(name);
    }
  }

  /**
   * The folder of the built-in systems and servers: the property {@code assay.dist}, or else the
   * build in the checkout named by the property {@code assay.home} or the variable {@code
   * ASSAY_HOME}. Throws {@code UsageException}, with instructions, if there is none.
   */
  static Path distribution(Properties properties, Map<String, String> environment) {
    String dist = properties.getProperty("assay.dist");
    if (dist != null) {
      return Path.of(dist);
    }
    String home = properties.getProperty("assay.home", environment.get("ASSAY_HOME"));
    if (home == null || home.isEmpty()) {
      throw missing("but its location is unknown");
    }
    return Stream.of(Path.of(home, "target", "dist"), Path.of(home))
        .filter(folder -> Files.isDirectory(folder.resolve("systems")))
        .findFirst()
        .orElseThrow(() -> missing("but " + home + " contains no build of Assay"))
        .toAbsolutePath();
  }

  private static UsageException missing(String why) {
    return new UsageException(
        "the built-in systems need Assay's distribution, "
            + why
            + ": set ASSAY_HOME (or -Dassay.home) to an unpacked release, or to a checkout in which"
            + " ./assay has been run once");
  }

  /** The system of a user's jar; {@code name} picks one of several. */
  private static SystemProvider plugin(Path jar, @Nullable String name) {

    List<SystemProvider> found = new ArrayList<>();
    try {
      ClassLoader loader = PluginJar.loader(jar.toString());
      ServiceLoader.load(OwnServer.class, loader)
          .forEach(own -> found.add(OwnSystem.ofPlugin(own, jar)));
      ServiceLoader.load(SystemUnderTest.class, loader)
          .forEach(own -> found.add(new SystemAdapter(own)));
    } catch (ServiceConfigurationError | LinkageError | IllegalArgumentException broken) {
      String why =
          broken.getMessage() + (broken.getCause() == null ? "" : " (" + broken.getCause() + ")");
      throw new UsageException("the plugin " + jar + " cannot be loaded: " + why);
    }
    List<String> names = found.stream().map(SystemProvider::name).toList();
    String all = String.join(", ", names);
    String services = "META-INF/services/" + OwnServer.class.getName();
    refuse(
        names.isEmpty(), "the plugin " + jar + " names no system: list your class in " + services);
    refuse(
        name == null && names.size() > 1,
        "the plugin has several systems; choose one with --system: " + all);
    refuse(
        name != null && !names.contains(name),
        "the plugin has no system " + name + "; it has " + all);
    return found.get(name == null ? 0 : names.indexOf(name));
  }
}
