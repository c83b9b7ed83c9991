package dev.assay.cluster.docker;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Redirects a Compose project's mounts from the user's data to copies: bind mounts, volumes with
 * {@code driver_opts}, and the volumes of other containers. Mounts that overlap share one copy, so
 * services still see each other's writes.
 */
final class PrivateMounts {
  /** Folders of the kernel, of running programs and of the engine, which a copy cannot replace. */
  private static final String LIVE =
      "/|/(proc|sys|run)(/.*)?|/dev(?!/shm/)(/.*)?|/var(/lib(/docker)?)?";

  private static final String HARMLESS = "/dev/(null|zero|full|u?random)";

  private final ObjectNode project;
  private final Storage storage;
  private final Consumer<String> notes;
  private final List<Use> uses = new ArrayList<>();

  /** Access to the data. A source is an absolute path, or the name of a volume. */
  interface Storage {
    /** Copies a source, and returns the copy's path. A missing path becomes an empty folder. */
    Path copy(Path source) throws IOException, InterruptedException;

    /** Makes a source of the file system that these options of the local driver describe. */
    String volume(String name, Map<String, String> options) throws IOException;

    List<Mounted> mountsOf(String container) throws IOException;
  }

  /** A mount of a container outside the project. */
  record Mounted(String source, String target, boolean writable) {}

  /** A mention of a source in the project, and how to replace it. */
  private record Use(Path source, boolean needsCopy, Consumer<String> redirect) {}

  PrivateMounts(ObjectNode project, Storage storage, Consumer<String> notes) {
    this.project = project;
    this.storage = storage;
    this.notes = notes;
  }

  /** Makes the copies, and changes the project. */
  void redirect() throws IOException, InterruptedException {
    for (Map.Entry<String, JsonNode> each : project.path("services").properties()) {
      service(each.getKey(), (ObjectNode) each.getValue());
    }
    for (Map.Entry<String, JsonNode> each : project.path("volumes").properties()) {
      volume(each.getKey(), (ObjectNode) each.getValue());
    }
    uses.sort(Comparator.comparingInt(use -> use.source().getNameCount()));
    while (!uses.isEmpty()) {
      Path root = uses.getFirst().source();
      List<Use> inside = uses.stream().filter(use -> use.source().startsWith(root)).toList();
      if (inside.stream().anyMatch(Use::needsCopy)) {
        Path copy = storage.copy(root);
        for (Use use : inside) {
          use.redirect().accept(escaped(copy.resolve(root.relativize(use.source())).toString()));
        }
      }
      uses.removeAll(inside);
    }
  }

  private void service(String name, ObjectNode service) throws IOException {
    if (PrivateProject.isShared(service)) {
      notes.accept(
          "warning: %s writes to your own data (label %s)"
              .formatted(name, PrivateProject.SHARED_LABEL));
      return;
    }
    expandVolumesFrom(service);
    for (JsonNode each : service.path("volumes")) {
      if (each instanceof ObjectNode mount && mount.path("type").asString("").equals("bind")) {
        use(
            name,
            service,
            text(mount.path("source")),
            !mount.path("read_only").asBoolean(false),
            // The engine chooses the propagation for a source in its own folder.
            copy ->
                mount
                    .put("source", copy)
                    .withObjectProperty("bind")
                    .put("create_host_path", true)
                    .remove("propagation"));
      }
    }
  }

  /** Replaces each writable {@code volumes_from: container:NAME} with that container's mounts. */
  private void expandVolumesFrom(ObjectNode service) throws IOException {
    if (!(service.path("volumes_from") instanceof ArrayNode sources)) {
      return;
    }
    ArrayNode mounts = service.withArrayProperty("volumes");
    // Of several mounts on one target, the service's own counts, and then the last.
    for (int at = sources.size() - 1; at >= 0; at--) {
      String source = sources.path(at).asString("");
      if (source.startsWith("container:") && !source.endsWith(":ro")) {
        sources.remove(at);
        for (Mounted mount : storage.mountsOf(source.split(":", -1)[1])) {
          if (!mounts.findValuesAsString("target").contains(escaped(mount.target()))) {
            mounts
                .addObject()
                .put("type", "bind")
                .put("source", escaped(mount.source()))
                .put("target", escaped(mount.target()))
                .put("read_only", !mount.writable());
          }
        }
      }
    }
  }

  private void volume(String name, ObjectNode volume) throws IOException {
    Map<String, String> options = new TreeMap<>();
    volume.path("driver_opts").forEachEntry((key, value) -> options.put(key, text(value)));
    if (options.isEmpty() || "tmpfs".equals(options.get("type")) || !isWritten(name, options)) {
      return;
    }
    String user = "the volume " + name;
    if (PrivateProject.isShared(volume)) {
      notes.accept(
          "warning: the run writes to your own data in %s (label %s)"
              .formatted(user, PrivateProject.SHARED_LABEL));
    } else if (!volume.path("driver").asString("").matches("|local")) {
      // A plugin may delete the data when a second volume with the same options is removed.
      volume.remove(List.of("driver", "driver_opts"));
      notes.accept(
          "%s is local and starts empty; the label %s keeps its driver"
              .formatted(user, PrivateProject.SHARED_LABEL));
    } else if (options.containsKey("device")) {
      String source =
          hasFlag(options, "r?bind")
              ? Path.of(options.get("device")).toAbsolutePath().toString()
              : storage.volume(name, options);
      use(
          user,
          volume,
          source,
          true,
          copy ->
              volume
                  .putObject("driver_opts")
                  .put("type", "none")
                  .put("o", "bind")
                  .put("device", copy));
    }
  }

  private boolean isWritten(String volume, Map<String, String> options) {
    return !hasFlag(options, "ro")
        && project
            .path("services")
            .valueStream()
            .flatMap(service -> service.path("volumes").valueStream())
            .anyMatch(mount ->
                text(mount.path("source")).equals(volume)
                    && !mount.path("read_only").asBoolean(false));
  }

  private static boolean hasFlag(Map<String, String> options, String flag) {
    return options.getOrDefault("o", "").matches("(.*,)?" + flag + "(,.*)?");
  }

  private void use(
      String user, JsonNode part, String source, boolean writable, Consumer<String> redirect)
      throws IOException {
    if (!source.startsWith("/")) {
      uses.add(new Use(Path.of(source), true, redirect));
      return;
    }
    Path path = new File(source).getCanonicalFile().toPath();
    boolean special = Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
    if (!special && (!path.toString().matches(LIVE) || path.startsWith("/run/media"))) {
      // The engine would create a missing source among the user's files.
      uses.add(new Use(path, writable || Files.notExists(path), redirect));
    } else if ((writable || special) && !path.toString().matches(HARMLESS)) {
      PrivateProject.requireAllowed(
          part, "%s uses this machine's %s, which cannot be copied".formatted(user, source), notes);
    }
  }

  /** Compose doubles dollar signs in a resolved file. */
  private static String text(JsonNode value) {
    return value.asString("").replace("$$", "$");
  }

  private static String escaped(String text) {
    return text.replace("$", "$$");
  }
}
