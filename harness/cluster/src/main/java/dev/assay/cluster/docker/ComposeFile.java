package dev.assay.cluster.docker;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.spi.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Compose file, as Docker Compose resolves it. Each run starts a private copy of the project, so
 * that it shares no container, network, volume or published port with one that the user runs.
 */
public record ComposeFile(List<String> compose, JsonNode project) {
  private static final String NODE_LABEL = "assay.node";
  private static final JsonMapper JSON = new JsonMapper();

  /** Reads a file through Compose; throws {@code IllegalArgumentException} if it is invalid. */
  public static ComposeFile read(Path file) throws IOException, InterruptedException {
    List<String> compose = program();
    Path resolved = Files.createTempFile("assay-compose-", ".json");
    try {
      List<String> onFile = with(compose, "-f", file.toString());
      run(onFile, "", "config", "--format", "json", "-o", resolved.toString());
      return new ComposeFile(compose, JSON.readTree(resolved));
    } catch (IOException refused) {
      throw new IllegalArgumentException(file + ": " + lastLine(refused), refused);
    } finally {
      Files.deleteIfExists(resolved);
    }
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
  private List<String> nodeServices() {
    List<String> all = project.path("services").propertyNames().stream().sorted().toList();
    List<String> labelled =
        all.stream().filter(name -> service(name).path("labels").has(NODE_LABEL)).toList();
    return labelled.isEmpty() ? all : labelled;
  }

  private JsonNode service(String name) {
    return project.path("services").path(name);
  }

  /** The number of containers that are nodes. */
  public int nodes() {
    return nodeServices().stream()
        .map(this::service)
        .mapToInt(each -> each.path("deploy").path("replicas").asInt(each.path("scale").asInt(1)))
        .sum();
  }

  /** The first port that every node publishes or exposes, unless the system has a fixed one. */
  int clientPort(OptionalInt fixed) {
    if (fixed.isPresent()) {
      return fixed.getAsInt();
    }
    Set<String> ports = new TreeSet<>();
    for (String name : nodeServices()) {
      String exposed = service(name).path("expose").path(0).asString("none").replace("/tcp", "");
      ports.add(service(name).path("ports").path(0).path("target").asString(exposed));
    }
    if (ports.size() != 1 || !ports.iterator().next().matches("\\d{1,5}")) {
      throw new IllegalArgumentException(
          "the services %s need the same first port under ports: or expose:, but have %s;"
                  .formatted(nodeServices(), ports)
              + " if only some services are nodes, give those the label "
              + NODE_LABEL);
    }
    return Integer.parseInt(ports.iterator().next());
  }

  /** The project without anything that copies would share, and with labels for the reaper. */
  JsonNode privateCopy(Map<String, String> labels) {
    ObjectNode copy = (ObjectNode) project.deepCopy();
    copy.remove("name");
    for (String kind : List.of("networks", "volumes")) {
      copy.path(kind)
          .forEachEntry((name, each) -> {
            if (each.path("external").asBoolean(false)) {
              throw new IllegalArgumentException(
                  "%s.%s is external, so a run must not change it: let Compose create it"
                      .formatted(kind, name));
            }
            labels.forEach(((ObjectNode) each).withObjectProperty("labels")::put);
            ((ObjectNode) each).remove("name");
          });
    }
    copy.path("services").forEachEntry((name, each) -> makePrivate(name, each, labels));
    return copy;
  }

  private void makePrivate(String name, JsonNode each, Map<String, String> labels) {
    if (each.path("network_mode").asString("").equals("host")) {
      throw new IllegalArgumentException(
          name + " uses the host's network, which a run cannot partition: remove its network_mode");
    }
    ObjectNode service = (ObjectNode) each;
    JsonNode alias = service.remove("container_name");
    for (String network :
        alias == null ? List.<String>of() : List.copyOf(each.path("networks").propertyNames())) {
      service
          .withObjectProperty("networks")
          .withObjectProperty(network)
          .withArrayProperty("aliases")
          .add(alias);
    }
    service.remove("ports");
    labels.forEach(service.withObjectProperty("labels")::put);
    if (nodeServices().contains(name)) {
      service.put("restart", "no");
      service.withObjectProperty("deploy").remove("restart_policy");
    }
  }

  /**
   * Starts a private copy of the project, which is removed when the cluster is closed. Throws
   * {@code IllegalArgumentException} if faults could not work on its containers.
   */
  public DockerCluster open(SystemUnderTest system, Path runFolder)
      throws IOException, InterruptedException {
    int port = clientPort(system.clientPort());
    String mark = RunRecord.markOf(runFolder);
    // The copy goes through standard input: it may hold secrets from the user's environment.
    String copy = privateCopy(ContainerReaper.labels(mark)).toString();
    List<String> onCopy = with(compose, "-p", "assay-" + mark, "-f", "-");
    BorrowedContainers.Undo down =
        () -> run(onCopy, copy, "down", "--volumes", "--rmi", "local", "--timeout", "0");
    List<String> ids = new ArrayList<>();
    try {
      run(onCopy, copy, "up", "--detach");
      for (String service : nodeServices()) {
        run(onCopy, copy, "ps", "--all", "--quiet", service)
            .lines()
            .filter(line -> line.matches("\\p{XDigit}{64}"))
            .forEach(ids::add);
      }
    } catch (IOException failed) {
      down.run();
      throw new EnvironmentException(
          "Docker Compose did not start the project: " + lastLine(failed), failed);
    }
    return DockerCluster.borrow(system, new UsersContainers(ids, port), runFolder, down);
  }
}
