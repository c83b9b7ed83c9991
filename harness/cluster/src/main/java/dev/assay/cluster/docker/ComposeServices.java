package dev.assay.cluster.docker;

import dev.assay.core.run.Arguments;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Container;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Translates the services of a Compose file for virtual time. All share one network. */
final class ComposeServices {
  /** The label with the path of a saved image, which replaces the engine's. */
  private static final String IMAGE_LABEL = "assay.image";

  /** The label with further folders that belong on the node's disk, separated by commas. */
  private static final String DATA_LABEL = "assay.data";

  private static final int MOST_OTHERS = 20;
  private static final Pattern TIME = Pattern.compile("([\\d.]+)(h|ms|m|s|[uµ]s|ns)");
  private static final Map<String, Double> NANOS =
      Map.of("h", 36e11, "m", 6e10, "s", 1e9, "ms", 1e6, "us", 1e3, "µs", 1e3, "ns", 1.0);

  private final ComposeFile file;
  private final ComposeKeys keys;
  private final String name;
  private final JsonNode service;

  private ComposeServices(ComposeFile file, String name) {
    this.file = file;
    this.keys = new ComposeKeys(file.files());
    this.name = name;
    this.service = file.project().path("services").path(name);
  }

  /** Throws {@link IllegalArgumentException} for what cannot be honoured. */
  static Abilities.Deployment of(ComposeFile file) throws IOException {
    List<Container> nodes = new ArrayList<>();
    List<Container> others = new ArrayList<>();
    for (String name : new TreeSet<>(file.project().path("services").propertyNames())) {
      (file.nodeServices().contains(name) ? nodes : others)
          .add(new ComposeServices(file, name).container());
    }
    Arguments.refuse(
        others.size() > MOST_OTHERS,
        "%s has more than %d services besides the nodes"
            .formatted(file.files().getFirst(), MOST_OTHERS));
    return new Abilities.Deployment(nodes, others);
  }

  private Container container() throws IOException {
    keys.requireHonoured(name, service);
    keys.require(
        ComposeFile.replicas(service) == 1,
        "has replicas, which are not possible",
        name,
        service.has("scale") ? "scale" : "deploy");
    Map<String, String> environment = new TreeMap<>();
    service
        .path("environment")
        .forEachEntry((key, value) -> {
          if (!value.isNull()) {
            environment.put(key, text(value));
          }
        });
    var program =
        new Container.Program(
            words("entrypoint"),
            words("command"),
            environment,
            text(service.path("user")),
            text(service.path("working_dir")));
    boolean restarts = !text(service.path("restart")).matches("|no");
    return new Container(name, names(), image(), program, mounts(), health(), needs(), restarts);
  }

  /** Compose doubles dollar signs in a resolved file. */
  private static String text(JsonNode value) {
    return value.asString("").replace("$$", "$");
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(ComposeServices::text).toList();
  }

  private Optional<List<String>> words(String key) {
    return Optional.of(service.path(key)).filter(JsonNode::isArray).map(ComposeServices::texts);
  }

  /** A service that is only built has the name that {@code docker compose build} gives it. */
  private String image() {
    String saved = text(service.path("labels").path(IMAGE_LABEL));
    if (!saved.isEmpty()) {
      return file.files().getFirst().resolveSibling(saved).normalize().toString();
    }
    return service.has("image")
        ? text(service.path("image"))
        : text(file.project().path("name")) + "-" + name;
  }

  private List<String> names() {
    List<String> names =
        new ArrayList<>(
            List.of(text(service.path("hostname")), name, text(service.path("container_name"))));
    for (JsonNode network : service.path("networks")) {
      keys.require(
          !network.has("ipv4_address"),
          "has a fixed address, which is not possible",
          name,
          "networks");
      names.addAll(texts(network.path("aliases")));
    }
    for (JsonNode other : file.project().path("services")) {
      texts(other.path("links")).stream()
          .filter(link -> link.startsWith(name + ":"))
          .forEach(link -> names.add(link.substring(name.length() + 1)));
    }
    return names.stream().filter(it -> it.matches("[\\w.-]+")).distinct().toList();
  }

  private Map<String, Container.Stage> needs() {
    Map<String, Container.Stage> needs = new TreeMap<>();
    service
        .path("depends_on")
        .forEachEntry((other, need) ->
            needs.put(
                other,
                switch (text(need.path("condition"))) {
                  case "service_healthy" -> Container.Stage.HEALTHY;
                  case "service_completed_successfully" -> Container.Stage.COMPLETED;
                  default -> Container.Stage.STARTED;
                }));
    needs.keySet().retainAll(file.project().path("services").propertyNames());
    return needs;
  }

  private Optional<Container.Health> health() {
    return service
        .optional("healthcheck")
        .map(check ->
            new Container.Health(
                check.path("disable").asBoolean(false)
                    ? List.of("NONE")
                    : texts(check.path("test")),
                time(check.path("interval")),
                time(check.path("timeout")),
                time(check.path("start_period")),
                check.path("retries").asInt(0)));
  }

  /** As Go prints it, such as {@code 1m30s}. */
  private static Duration time(JsonNode value) {
    return Duration.ofNanos(
        TIME.matcher(text(value))
            .results()
            .mapToLong(it ->
                Math.round(Double.parseDouble(it.group(1)) * NANOS.getOrDefault(it.group(2), 0.0)))
            .sum());
  }

  private List<Container.Mount> mounts() throws IOException {
    List<Container.Mount> mounts = new ArrayList<>();
    for (JsonNode volume : service.path("volumes")) {
      String target = text(volume.path("target"));
      switch (text(volume.path("type"))) {
        case "volume" -> mounts.add(volume(target, text(volume.path("source"))));
        case "bind" -> mounts.add(bound(target, volume));
        case "tmpfs" -> {}
        default -> keys.require(false, "has a type of mount that is not possible", name, "volumes");
      }
    }
    for (String kind : List.of("configs", "secrets")) {
      for (JsonNode use : service.path(kind)) {
        mounts.add(provided(kind, use));
      }
    }
    for (String folder : text(service.path("labels").path(DATA_LABEL)).split(",", -1)) {
      keys.require(
          folder.strip().matches("|/.+"), "needs absolute paths in " + DATA_LABEL, name, "labels");
      if (!folder.isBlank()) {
        mounts.add(new Container.Disk(folder.strip()));
      }
    }
    return mounts;
  }

  /** A volume that several services use belongs to no node's disk. */
  private Container.Mount volume(String target, String volume) {
    JsonNode declared = file.project().path("volumes").path(volume);
    keys.require(
        !declared.path("external").asBoolean(false),
        "has an external volume, which is not possible",
        name,
        "volumes");
    return !volume.isEmpty() && users(volume) > 1
        ? new Container.Shared(target, volume)
        : new Container.Disk(target);
  }

  private long users(String source) {
    return file.project()
        .path("services")
        .valueStream()
        .filter(it ->
            it.path("volumes")
                .valueStream()
                .anyMatch(use -> text(use.path("source")).equals(source)))
        .count();
  }

  /** A folder without files is for data. One with files is configuration, and stays unchanged. */
  private Container.Mount bound(String target, JsonNode mount) throws IOException {
    String written = text(mount.path("source"));
    Path source = Path.of(written);
    if (Files.notExists(source) || isEmptyFolder(source)) {
      return users(written) > 1
          ? new Container.Shared(target, "at" + Integer.toUnsignedString(written.hashCode()))
          : new Container.Disk(target);
    }
    keys.require(
        Files.isDirectory(source) || Files.isRegularFile(source),
        "has the socket or device " + source + ", which is not possible",
        name,
        "volumes");
    return new Container.Bound(
        target, source.toRealPath(), !mount.path("read_only").asBoolean(false));
  }

  private static boolean isEmptyFolder(Path path) throws IOException {
    try (Stream<Path> entries = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
      return entries.allMatch(
          it -> String.valueOf(it.getFileName()).matches("\\.git(keep|ignore)"));
    }
  }

  private Container.Mount provided(String kind, JsonNode use) throws IOException {
    String source = text(use.path("source"));
    JsonNode declared = file.project().path(kind).path(source);
    String target =
        Path.of(kind.equals("secrets") ? "/run/secrets" : "/")
            .resolve(use.has("target") ? text(use.path("target")) : source)
            .toString();
    if (declared.has("file")) {
      Path real = Path.of(text(declared.path("file")));
      keys.require(Files.exists(real), "needs the file " + real, name, kind);
      return new Container.Bound(target, real.toRealPath(), false);
    }
    String content =
        declared.has("environment")
            ? System.getenv(text(declared.path("environment")))
            : text(declared.path("content"));
    keys.require(
        content != null && !declared.has("external"), "needs the content of " + source, name, kind);
    return new Container.Text(target, Objects.requireNonNull(content));
  }
}
