package dev.assay.cluster.docker;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import tools.jackson.databind.JsonNode;

/** Refuses the keys of a Compose file that virtual time cannot honour, by their file and line. */
record ComposeKeys(List<Path> files) {
  private static final Set<String> HONOURED =
      Set.of(
          "image",
          "entrypoint",
          "command",
          "environment",
          "env_file",
          "user",
          "working_dir",
          "hostname",
          "container_name",
          "networks",
          "links",
          "depends_on",
          "healthcheck",
          "volumes",
          "configs",
          "secrets",
          "restart",
          "labels",
          "ports",
          "expose",
          "deploy",
          "scale",
          "build");

  /** These only limit a container, or concern the engine and its operator. */
  private static final Pattern IRRELEVANT =
      Pattern.compile(
          "x-.*|profiles|logging|annotations|pull_policy|platform|init|tty|stdin_open|attach"
              + "|develop|label_file|stop_grace_period|ulimits|sysctls|security_opt|cap_add"
              + "|cap_drop|read_only|tmpfs|shm_size|oom_.*|mem.*|cpu.*|pids_limit|blkio_config");

  void requireHonoured(String service, JsonNode keys) {
    keys.forEachEntry((key, value) ->
        require(
            HONOURED.contains(key) || IRRELEVANT.matcher(key).matches() || value.isNull(),
            "is not possible",
            service,
            key));
  }

  /** Throws {@link IllegalArgumentException} unless it {@code holds}. */
  void require(boolean holds, String problem, String service, String key) {
    if (!holds) {
      throw new IllegalArgumentException(
          "%s: services.%s.%s %s on virtual time: change that, or use assay run without --cluster"
              .formatted(place(service, key), service, key, problem));
    }
  }

  /** Compose has merged the files, so the key is looked up again, in the last one first. */
  private String place(String service, String key) {
    for (Path file : files.reversed()) {
      try (Reader text = Files.newBufferedReader(file)) {
        LoaderOptions options = new LoaderOptions();
        options.setMergeOnCompose(true);
        options.setTagInspector(_ -> true);
        Optional<NodeTuple> found =
            entry(new Yaml(options).compose(text), "services")
                .flatMap(all -> entry(all.getValueNode(), service))
                .flatMap(own -> entry(own.getValueNode(), key));
        if (found.isPresent()) {
          return file + ":" + (found.get().getKeyNode().getStartMark().getLine() + 1);
        }
      } catch (IOException | YAMLException _) {
        // The message then has no line.
      }
    }
    return files.getFirst().toString();
  }

  private static Optional<NodeTuple> entry(@Nullable Node parent, String key) {
    return parent instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(it -> it.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
            .findFirst()
        : Optional.empty();
  }
}
