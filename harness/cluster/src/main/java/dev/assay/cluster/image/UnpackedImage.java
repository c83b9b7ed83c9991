package dev.assay.cluster.image;

import dev.assay.core.system.Container;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An image's files, which must not be changed, and its settings. */
public record UnpackedImage(String digest, RootedFolder files, JsonNode settings) {
  private static final String USUAL_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** A user of the image. */
  public record Account(int user, int group, String home) {}

  private List<String> words(JsonNode list) {
    return list.valueStream().map(it -> it.asString("")).toList();
  }

  /** As in Docker, another entry point also drops the image's arguments. */
  public List<String> command(Container.Program program) {
    List<String> usual = program.entryPoint().isPresent() ? List.of() : words(settings.path("Cmd"));
    return Stream.concat(
            program.entryPoint().orElse(words(settings.path("Entrypoint"))).stream(),
            program.arguments().orElse(usual).stream())
        .toList();
  }

  public Map<String, String> environment() {
    Map<String, String> all = new TreeMap<>(Map.of("PATH", USUAL_PATH));
    for (String variable : words(settings.path("Env"))) {
      String[] parts = variable.split("=", 2);
      all.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return all;
  }

  public String folder(Container.Program program) {
    String own =
        program.folder().isEmpty() ? settings.path("WorkingDir").asString("") : program.folder();
    return own.isEmpty() ? "/" : own;
  }

  public List<String> volumes() {
    return settings.path("Volumes").propertyNames().stream().sorted().toList();
  }

  public Container.Health health() {
    JsonNode check = settings.path("Healthcheck");
    return new Container.Health(
            words(check.path("Test")),
            Duration.ofNanos(check.path("Interval").asLong(0)),
            Duration.ofNanos(check.path("Timeout").asLong(0)),
            Duration.ofNanos(check.path("StartPeriod").asLong(0)),
            check.path("Retries").asInt(0))
        .over(Container.Health.DOCKERS);
  }

  /** Looks up {@code user} or {@code user:group}, each a name or a number. */
  public Account account(Container.Program program) throws IOException {
    String given = program.user().isEmpty() ? settings.path("User").asString("") : program.user();
    String[] parts = (given.isEmpty() ? "0" : given).split(":", 2);
    List<String> user = row("/etc/passwd", parts[0]);
    String group = parts.length == 2 ? row("/etc/group", parts[1]).get(2) : user.get(3);
    return new Account(Integer.parseInt(user.get(2)), Integer.parseInt(group), user.get(5));
  }

  /** The fields of the line for a name or a number. A number needs no line. */
  private List<String> row(String file, String who) throws IOException {
    Path real = files.real(file);
    List<String> lines =
        Files.isRegularFile(real)
            ? Files.readAllLines(real, StandardCharsets.ISO_8859_1)
            : List.of();
    String shape =
        file.equals("/etc/passwd")
            ? "[^:]*:[^:]*(:\\d{1,9}){2}:[^:]*:.*"
            : "[^:]*:[^:]*:\\d{1,9}:.*";
    return lines.stream()
        .filter(line -> line.matches(shape))
        .map(line -> List.of(line.split(":", -1)))
        .filter(fields -> fields.get(0).equals(who) || fields.get(2).equals(who))
        .findFirst()
        .or(() ->
            Optional.of(List.of("", "", who, "0", "", "/")).filter(_ -> who.matches("\\d{1,9}")))
        .orElseThrow(() -> new IOException("the image's %s does not have %s".formatted(file, who)));
  }
}
