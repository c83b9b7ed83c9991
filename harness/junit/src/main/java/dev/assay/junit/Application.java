package dev.assay.junit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A test's class with the stock server that it uses.
 *
 * @param claims each as {@code key=value}, and so are the settings
 */
record Application(
    String system, Class<?> client, String lease, List<String> claims, List<String> settings) {
  private static final String USUAL_LEASE = "2s";

  /** Writes its description below {@code out}, and returns the options that select it. */
  List<String> options(Path out, ExtensionContext context) throws IOException {
    if (system.isEmpty()) {
      throw new ExtensionConfigurationException(
          "client needs system, such as zookeeper, etcd or redis");
    }
    String test =
        context.getRequiredTestClass().getName() + "." + context.getRequiredTestMethod().getName();
    Path folder = Files.createDirectories(out.resolve("descriptions").resolve(test));
    Path file = Files.writeString(folder.resolve("assay.yaml"), description());
    List<String> options = new ArrayList<>(List.of("--file", file.toString()));
    settings.forEach(it -> options.add("--set=" + it));
    return options;
  }

  String description() {
    String name =
        client
            .getSimpleName()
            .replaceAll("(?<=[a-z])(?=[A-Z])|[^A-Za-z0-9]", "-")
            .toLowerCase(Locale.ROOT);
    // Each setting is declared without a value, which may be a secret.
    Stream<String> declared =
        settings.stream().filter(it -> !it.startsWith(system + ".")).map(it -> pair(it)[0] + "=");
    String own = "lease=" + (lease.isEmpty() ? USUAL_LEASE : lease);
    return """
    name: %.40s
    system: %s
    settings: %s
    client:
      class: %s
      class-path: %s
    claims: %s
    """
        .formatted(
            name,
            quoted(system),
            mapping(declared),
            quoted(client.getName()),
            quoted(classPath().replace("{{", "\\{{")),
            mapping(Stream.concat(Stream.of(own), claims.stream())));
  }

  /** Surefire sets the property to the test's real class path, and not to that of its own jar. */
  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> new File(entry).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String mapping(Stream<String> pairs) {
    return pairs
        .map(Application::pair)
        .map(it -> quoted(it[0]) + ": " + quoted(it[1]))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String[] pair(String text) {
    if (text.indexOf('=') < 1) {
      throw new ExtensionConfigurationException(
          "a claim or a setting must be key=value, not " + text);
    }
    return text.split("=", 2);
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
