package dev.assay.cluster.docker;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.run.Arguments;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Compose file, as Docker Compose resolves it from {@code files}. Each run starts a {@link
 * PrivateProject}, so that it shares nothing with a project that the user runs.
 */
public record ComposeFile(List<String> compose, List<Path> files, JsonNode project) {
  private static final String NODE_LABEL = "assay.node";
  private static final String PORT_LABEL = "assay.port";
  private static final String ASSERTIONS = "/assay-assertions";
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration BUILD_LIMIT = Duration.ofHours(1);

  /** Services may wait for each other's health checks. */
  private static final Duration START_LIMIT = Duration.ofMinutes(10);

  private static final Map<String, String> USUAL_PORTS =
      Map.of(
          "etcd",
          "2379",
          "nats",
          "4222",
          "redis",
          "6379",
          "reference",
          "2181",
          "zookeeper",
          "2181");

  /** Reads a file through Compose; throws {@code IllegalArgumentException} if it is invalid. */
  public static ComposeFile read(Path file) throws IOException, InterruptedException {
    List<String> compose = program();
    List<Path> files = withOverride(file);
    Path resolved = Files.createTempFile("assay-compose-", ".json");
    try {
      List<String> onFiles = new ArrayList<>(compose);
      files.forEach(each -> onFiles.addAll(List.of("-f", each.toString())));
      run(onFiles, "", "config", "--format", "json", "-o", resolved.toString());
      JsonNode project = JSON.readTree(resolved);
      Arguments.refuse(
          project.path("services").isEmpty(),
          file + " has no active service: if it uses profiles, select them with COMPOSE_PROFILES");
      return new ComposeFile(compose, files, project);
    } catch (IOException refused) {
      throw new IllegalArgumentException(file + ": " + lastLine(refused), refused);
    } finally {
      Files.deleteIfExists(resolved);
    }
  }

  /** Adds the override file that {@code docker compose up} would load, which {@code -f} omits. */
  static List<Path> withOverride(Path file) {
    if (!String.valueOf(file.getFileName()).matches("(docker-)?compose\\.ya?ml")) {
      return List.of(file);
    }
    Stream<Path> overrides =
        Stream.of("compose", "docker-compose")
            .flatMap(name -> Stream.of(name + ".override.yml", name + ".override.yaml"))
            .map(file::resolveSibling)
            .filter(Files::exists);
    return Stream.concat(Stream.of(file), overrides.limit(1)).toList();
  }

  private static List<String> program() throws IOException, InterruptedException {
    for (List<String> compose : List.of(List.of("docker", "compose"), List.of("docker-compose"))) {
      try {
        if (run(compose, "", "config", "--help").contains("--format")) {
          return compose;
        }
      } catch (IOException _) {
        // Try the next one.
      }
    }
    throw new EnvironmentException("--compose needs Docker Compose 2 or later: install it");
  }

  private static String run(List<String> compose, String input, String... arguments)
      throws IOException, InterruptedException {
    return Program.run(input, with(compose, arguments));
  }

  private static List<String> with(List<String> words, String... more) {
    return Stream.concat(words.stream(), Stream.of(more)).toList();
  }

  private static String lastLine(IOException failed) {
    return String.valueOf(failed.getMessage()).replaceFirst("(?s).*( failed: |\n)", "").strip();
  }

  /** The services that are nodes, by name: those with the label {@code assay.node}, or all. */
  List<String> nodeServices() {
    List<String> all = project.path("services").propertyNames().stream().sorted().toList();
    List<String> labelled =
        all.stream().filter(name -> service(name).path("labels").has(NODE_LABEL)).toList();
    return labelled.isEmpty() ? all : labelled;
  }

  private JsonNode service(String name) {
    return project.path("services").path(name);
  }

  /** Throws {@link IllegalArgumentException} for what virtual time cannot honour. */
  public Abilities.Deployment deployment() throws IOException {
    return ComposeServices.of(this);
  }

  /** The number of containers that are nodes. */
  public int nodes() {
    return nodeServices().stream().map(this::service).mapToInt(ComposeFile::replicas).sum();
  }

  static int replicas(JsonNode service) {
    return service.path("deploy").path("replicas").asInt(service.path("scale").asInt(1));
  }

  /**
   * The port for clients: the system's fixed one, or else the one in the label {@code assay.port},
   * the system's usual one unless the nodes list only others, or the first that they list.
   */
  public int clientPort(String system, OptionalInt fixed) {
    if (fixed.isPresent()) {
      return fixed.getAsInt();
    }
    List<JsonNode> nodes = nodeServices().stream().map(this::service).toList();
    Set<String> ports = new TreeSet<>();
    nodes.forEach(node ->
        node.path("labels").optional(PORT_LABEL).ifPresent(port -> ports.add(port.asString())));
    if (ports.isEmpty()) {
      String usual = USUAL_PORTS.getOrDefault(system, "none");
      boolean noneListed = nodes.stream().allMatch(node -> listedPorts(node).isEmpty());
      for (JsonNode node : nodes) {
        List<String> listed = listedPorts(node);
        // Beside services with ports, one with neither a port nor the label may be no node.
        String unlisted = noneListed || node.path("labels").has(NODE_LABEL) ? usual : "none";
        ports.add(listed.contains(usual) ? usual : listed.stream().findFirst().orElse(unlisted));
      }
    }
    String port = String.join(",", ports);
    Arguments.refuse(
        !port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535,
        "the services %s need one client port, but have %s: set it with the label %s;"
                .formatted(nodeServices(), ports, PORT_LABEL)
            + " if only some services are nodes, give those the label "
            + NODE_LABEL);
    return Integer.parseInt(port);
  }

  private static List<String> listedPorts(JsonNode service) {
    return Stream.concat(
            service.path("ports").valueStream().map(port -> port.path("target")),
            service.path("expose").valueStream())
        .map(port -> port.asString("none").replace("/tcp", ""))
        .toList();
  }

  /**
   * Starts a private copy of the project, which is removed when the cluster is closed. {@code
   * notes} gets lines for the user, all before a container starts. Throws {@code
   * IllegalArgumentException} if faults could not work on the containers.
   */
  public DockerCluster open(Topology topology, Path runFolder, Consumer<String> notes)
      throws IOException, InterruptedException {
    ServerDefinition server = topology.main().server();
    int port = clientPort(server.name(), server.launcher().ports().client());
    String mark = RunRecord.markOf(runFolder);
    String name = "assay-" + mark;
    Map<String, String> labels = ContainerReaper.labels(mark);
    PrivateProject copy = new PrivateProject(project, nodeServices(), labels, notes);
    List<String> onCopy = with(compose, "-p", name, "-f", "-");
    BorrowedContainers.Undo down = () -> remove(onCopy, copy.json().toString(), mark);
    List<String> ids;
    try (ContainerEngine engine = ContainerEngine.open()) {
      try {
        copy.renameBuilds(name, image -> ImageBuilder.exists(engine, image));
        new PrivateMounts(
                copy.json(), new VolumeCopies(engine, name, labels, runFolder, notes), notes)
            .redirect();
        shareAssertions(copy.json(), runFolder);
        notes.accept(
            "starting a private copy of %s, with clients on port %d"
                .formatted(
                    String.join(" and ", files.stream().map(Path::toString).toList()), port));
        ids = up(onCopy, copy.json().toString());
      } catch (IOException | InterruptedException | RuntimeException failed) {
        down.run();
        throw failed;
      }
    }
    return DockerCluster.borrow(topology, new UsersContainers(ids, port), runFolder, down);
  }

  /** Mounts a folder for each node's assertions. The replicas of a service would share one. */
  void shareAssertions(ObjectNode copy, Path runFolder) throws IOException {
    int nodes = 0;
    for (String name : nodeServices()) {
      int replicas = replicas(service(name));
      nodes += replicas;
      ObjectNode service = copy.withObjectProperty("services").withObjectProperty(name);
      if (replicas != 1 || service.path("environment").has(AssertionFile.VARIABLE)) {
        continue;
      }
      Path folder =
          runFolder.toAbsolutePath().resolve("nodes", "n" + nodes, ContainerNode.SHARED_FOLDER);
      Files.setPosixFilePermissions(
          Files.createDirectories(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
      service
          .withObjectProperty("environment")
          .put(AssertionFile.VARIABLE, ASSERTIONS + "/" + AssertionFile.NAME);
      ObjectNode mount = service.withArrayProperty("volumes").addObject().put("type", "bind");
      mount.put("source", folder.toString().replace("$", "$$")).put("target", ASSERTIONS);
      // An engine on another machine lacks the folder.
      mount.putObject("bind").put("create_host_path", true);
    }
  }

  /**
   * Returns the nodes' containers. The copy goes through standard input, because it may hold
   * secrets from the user's environment.
   */
  private List<String> up(List<String> onCopy, String copy)
      throws IOException, InterruptedException {
    List<String> ids = new ArrayList<>();
    String step = "pull, build or create";
    try {
      Program.run(copy, with(onCopy, "up", "--no-start", "--quiet-pull"), Map.of(), BUILD_LIMIT);
      step = "start";
      Program.run(
          copy,
          with(onCopy, "up", "--detach", "--no-build", "--no-recreate"),
          Map.of(),
          START_LIMIT);
      for (String service : nodeServices()) {
        run(onCopy, copy, "ps", "--all", "--quiet", service)
            .lines()
            .filter(line -> line.matches("\\p{XDigit}{64}"))
            .forEach(ids::add);
      }
      return ids;
    } catch (IOException failed) {
      throw new EnvironmentException(
          "Docker Compose did not %s the project: %s".formatted(step, lastLine(failed)), failed);
    }
  }

  private static void remove(List<String> onCopy, String copy, String mark)
      throws IOException, InterruptedException {
    try {
      run(onCopy, copy, "down", "--volumes", "--timeout", "0");
    } catch (IOException _) {
      // The labels identify what Compose has left, as they do the copied data and built images.
    }
    try (ContainerEngine engine = ContainerEngine.open()) {
      ContainerReaper.removeRun(engine, mark);
    }
  }
}
