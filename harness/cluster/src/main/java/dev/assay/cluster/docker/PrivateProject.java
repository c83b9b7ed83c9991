package dev.assay.cluster.docker;

import dev.assay.core.run.Arguments;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A copy of a Compose project without the names, ports, networks, namespaces and image tags that it
 * would share with the original, and with labels for the reaper. {@link PrivateMounts} does the
 * same for its data.
 */
final class PrivateProject {
  /** The label of a service or volume that keeps its access to the user's data and processes. */
  static final String SHARED_LABEL = "assay.shared";

  /** The label of a part that may reach outside the copy. Its data is still copied. */
  private static final String UNCONFINED_LABEL = "assay.unconfined";

  /** Keys that reach outside the project, and without which the service would not work. */
  private static final List<String> REACHING_OUT =
      List.of("privileged", "devices", "external_links", "use_api_socket", "provider");

  private final ObjectNode copy;
  private final Map<String, String> labels;
  private final Consumer<String> notes;

  /** The images that the engine has. */
  interface Images {
    boolean has(String image) throws IOException;
  }

  /** Throws {@link IllegalArgumentException} for a project that cannot be tested. */
  PrivateProject(
      JsonNode project, List<String> nodes, Map<String, String> labels, Consumer<String> notes) {
    this.copy = (ObjectNode) project.deepCopy();
    this.labels = labels;
    this.notes = notes;
    copy.remove("name");
    copy.path("services")
        .forEachEntry((name, each) -> service(name, (ObjectNode) each, nodes.contains(name)));
    for (String kind : List.of("networks", "volumes")) {
      copy.path(kind)
          .forEachEntry((name, each) -> {
            Arguments.refuse(
                each.path("external").asBoolean(false),
                "%s.%s is external, so a run must not change it: let Compose create it"
                    .formatted(kind, name));
            label((ObjectNode) each).remove("name");
          });
    }
    copy.path("networks").forEachEntry((name, each) -> network(name, (ObjectNode) each));
  }

  ObjectNode json() {
    return copy;
  }

  /** Throws {@link IllegalArgumentException} unless the part has a label that allows it. */
  static void requireAllowed(JsonNode part, String danger, Consumer<String> notes) {
    Arguments.refuse(
        !isShared(part) && !hasLabel(part, UNCONFINED_LABEL),
        "%s: remove that, or add the label %s".formatted(danger, UNCONFINED_LABEL));
    notes.accept("warning: " + danger);
  }

  static boolean isShared(JsonNode part) {
    return hasLabel(part, SHARED_LABEL);
  }

  private static boolean hasLabel(JsonNode part, String label) {
    return Set.of("", "true")
        .contains(part.path("labels").optional(label).map(JsonNode::asString).orElse("false"));
  }

  private ObjectNode label(ObjectNode part) {
    labels.forEach(part.withObjectProperty("labels")::put);
    return part;
  }

  private void service(String name, ObjectNode service, boolean node) {
    networkMode(name, service, node);
    JsonNode alias = service.remove("container_name");
    if (alias != null) {
      for (String network : List.copyOf(service.path("networks").propertyNames())) {
        service
            .withObjectProperty("networks")
            .withObjectProperty(network)
            .withArrayProperty("aliases")
            .add(alias);
      }
    }
    // The profiles are resolved already, perhaps from an .env file that the copy does not see.
    label(service).remove(List.of("ports", "profiles"));
    if (node) {
      service.put("restart", "no");
      service.withObjectProperty("deploy").remove("restart_policy");
    }
    for (String key : List.of("pid", "ipc")) {
      String mode = service.path(key).asString("");
      if (mode.matches("host|container:.*") && !isShared(service)) {
        service.remove(key);
        notes.accept(
            "%s runs without `%s: %s`; the label %s keeps it"
                .formatted(name, key, mode, SHARED_LABEL));
      }
    }
    REACHING_OUT.stream()
        .filter(key -> !service.path(key).isEmpty() || service.path(key).asBoolean(false))
        .forEach(key -> reachOut(name, service, key));
  }

  private void reachOut(String name, JsonNode service, String setting) {
    requireAllowed(
        service,
        "with `%s`, %s can affect things outside the run's copy of the project"
            .formatted(setting, name),
        notes);
  }

  private void networkMode(String name, ObjectNode service, boolean node) {
    String mode = service.path("network_mode").asString("");
    Arguments.refuse(
        mode.equals("host"),
        name + " uses the host's network, which a run cannot partition: remove its network_mode");
    if (mode.startsWith("container:")) {
      Arguments.refuse(
          node,
          name
              + " uses another container's network, which a run must not partition: remove its"
              + " network_mode");
      reachOut(name, service, "network_mode: " + mode);
    } else if (!mode.matches("|none|bridge|default|service:.*")) {
      // Any other mode is the name of one of the user's networks.
      if (isShared(service)) {
        reachOut(name, service, "network_mode: " + mode);
        return;
      }
      service.remove("network_mode");
      service.putObject("networks").putObject(mode);
      copy.withObjectProperty("networks").withObjectProperty(mode);
      notes.accept(
          "%s joins a private network instead of %s; the label %s keeps it there"
              .formatted(name, mode, SHARED_LABEL));
    }
  }

  /** Drivers such as macvlan, and some options of a bridge, open all ports to other machines. */
  private void network(String name, ObjectNode network) {
    String driver = network.path("driver").asString("");
    if (driver.matches("|bridge")) {
      ObjectNode options = network.withObjectProperty("driver_opts");
      options.remove(
          options.propertyNames().stream()
              .filter(key -> key.matches(".*\\.bridge\\.(name|gateway_mode_.*|trusted_host_.*)"))
              .toList());
    } else if (copy.path("services")
        .valueStream()
        .map(service -> service.path("networks").path(name))
        .anyMatch(place -> place.has("ipv4_address") || place.has("ipv6_address"))) {
      // A bridge with the same subnet would take over this machine's route to it.
      requireAllowed(
          network,
          "other machines may reach the fixed addresses on the %s network %s"
              .formatted(driver, name),
          notes);
    } else {
      network.remove(List.of("driver", "driver_opts", "ipam", "enable_ipv6"));
    }
  }

  /**
   * Keeps builds from overwriting an image. One that the file names and that does not exist yet
   * keeps its name, since another Dockerfile may start from it.
   */
  void renameBuilds(String project, Images images) throws IOException {
    Map<String, String> renamed = new HashMap<>();
    for (JsonNode service : copy.path("services")) {
      if (service.path("build") instanceof ObjectNode build) {
        build.remove(List.of("tags", "cache_to"));
        String image = service.path("image").asString("");
        if (image.isEmpty()) {
          label(build);
        } else if (service.path("pull_policy").asString("").equals("build") && images.has(image)) {
          renamed.putIfAbsent(image, project + "-image" + renamed.size());
        }
      }
    }
    for (JsonNode each : copy.path("services")) {
      String name = renamed.get(each.path("image").asString(""));
      if (name != null) {
        ((ObjectNode) each)
            .put("image", name)
            .put("pull_policy", each.has("build") ? "build" : "never");
        if (each.path("build") instanceof ObjectNode build) {
          label(build);
        }
      }
    }
  }
}
