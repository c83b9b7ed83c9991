package dev.assay.plugin.description;

import dev.assay.core.run.Secrets;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.plugin.system.HostedProtocol;
import dev.assay.plugin.system.ProtocolSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The key {@code client} of a description. */
final class ClientChoice {
  /** The protocols that take options, and can follow the leader. */
  private static final List<String> CONFIGURABLE = List.of("postgres", "mysql", "kafka");

  private static final List<String> PROTOCOLS =
      Stream.concat(Stream.of("zookeeper", "etcd", "redis", "nats"), CONFIGURABLE.stream())
          .toList();

  final Optional<String> program;
  final Optional<String> protocol;
  private final Optional<String> follows;
  private final Map<String, Template> options;
  private final YamlValue client;

  /** {@code script} reads the program, and options may use the {@code global} placeholders. */
  ClientChoice(YamlValue top, Function<YamlValue, String> script, Map<String, String> global) {
    client = top.get("client").withKeys("program protocol follows options");
    program = client.get("program").optional(script);
    protocol = client.get("protocol").optional(value -> value.oneOf("protocol", PROTOCOLS));
    boolean omitted = !client.present() && !top.path().isEmpty();
    client.require(
        omitted || program.isPresent() != protocol.isPresent(), "give either program or protocol");
    String suited = "one of the protocols " + String.join(", ", CONFIGURABLE);
    follows =
        client.get("follows").optional(value -> value.oneOf("value", List.of("node", "leader")));
    client
        .get("follows")
        .require(
            follows.isEmpty() || program.isPresent() || isConfigurable(),
            "needs a program, or " + suited);
    options =
        Description.templates(
            client.get("options"), "[a-z][a-z0-9.-]*", "an option's name", global);
    client
        .get("options")
        .require(!client.get("options").present() || isConfigurable(), "needs " + suited);
  }

  boolean isConfigurable() {
    return protocol.filter(CONFIGURABLE::contains).isPresent();
  }

  boolean followsLeader() {
    return follows.equals(Optional.of("leader"));
  }

  /** A relative path starts at the description's folder. */
  Optional<String> passwordFile(Map<String, String> global) {
    return Optional.ofNullable(options.get(ProtocolSystem.PASSWORD_FILE))
        .map(file -> file.fill(global))
        .filter(file -> !file.isEmpty())
        .map(file -> file.startsWith("/") ? file : global.get("here") + "/" + file);
  }

  /**
   * The protocol's system with the options. An invalid one is reported with its place in the file.
   */
  SystemDefinition define(SystemProvider provider, Map<String, String> global) {
    Map<String, String> values = new TreeMap<>();
    options.forEach((key, value) -> values.put(key, value.fill(global)));
    passwordFile(global).ifPresent(file -> values.put(ProtocolSystem.PASSWORD_FILE, file));
    values.forEach((key, value) ->
        client
            .get("options")
            .get(key)
            .require(
                !value.equals(Secrets.MASK),
                "the secret was removed from this copy: use the original description"));
    follows.ifPresent(word -> values.put(ProtocolSystem.FOLLOWS, word));
    try {
      return provider instanceof ProtocolSystem own
          ? HostedProtocol.define(own, values)
          : provider.define(values);
    } catch (IllegalArgumentException wrong) {
      throw client.wrong(String.valueOf(wrong.getMessage()));
    }
  }
}
