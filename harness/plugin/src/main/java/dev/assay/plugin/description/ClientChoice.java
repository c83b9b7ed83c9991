package dev.assay.plugin.description;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.plugin.app.host.ClassProgram;
import dev.assay.plugin.clients.ClientJvm;
import dev.assay.plugin.system.HostedProtocol;
import dev.assay.plugin.system.ProtocolSystem;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;

/** The key {@code client} of a description. */
final class ClientChoice {
  /** The protocols that take options, and can follow the leader. */
  private static final List<String> CONFIGURABLE = List.of("postgres", "mysql", "kafka");

  private static final List<String> PROTOCOLS =
      Stream.concat(Stream.of("zookeeper", "etcd", "redis", "nats"), CONFIGURABLE.stream())
          .toList();

  final Optional<String> program;
  final Optional<String> protocol;
  private final Optional<Template> classPath;
  private final boolean stock;
  private final Optional<String> follows;
  private final Map<String, Template> options;
  private final YamlValue client;

  /** {@code script} reads the program, and options may use the {@code global} placeholders. */
  ClientChoice(YamlValue top, Function<YamlValue, String> script, Map<String, String> global) {
    client = top.get("client").withKeys("program class class-path protocol follows options");
    YamlValue path = client.get("class-path");
    path.require(
        path.present() == client.get("class").present(), "give class and class-path together");
    classPath = path.optional(value -> Template.of(value, value.text(), global));
    program =
        client
            .get("program")
            .optional(script)
            .or(() -> client.get("class").optional(ClientChoice::jvm));
    stock = top.get("system").present();
    protocol = client.get("protocol").optional(value -> value.oneOf("protocol", PROTOCOLS));
    boolean omitted = !client.present() && !top.path().isEmpty();
    client.require(
        omitted
            || Stream.of("program", "class", "protocol")
                    .filter(it -> client.get(it).present())
                    .count()
                == 1,
        "give one of program, class and protocol");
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
        .require(!client.get("options").present() || protocol.isPresent(), "needs a protocol");
  }

  boolean isConfigurable() {
    return protocol.filter(CONFIGURABLE::contains).isPresent();
  }

  boolean followsLeader() {
    return follows.map("leader"::equals).orElse(stock && program.isPresent());
  }

  /** The script that runs a class. Its own jars come first, and Assay's last. */
  private static String jvm(YamlValue name) {
    String type = name.text("[\\p{L}_$][\\p{L}\\d_$.]{0,300}", "the full name of a Java class");
    return Template.inFolder(
        "exec \"$ASSAY_JAVA\" %s -cp \"$ASSAY_CLASS_PATH\" %s '%s'"
            .formatted(
                String.join(
                    " ", JvmFlags.of("native", "unsafe", "collector", "quick", "application")),
                ClassProgram.class.getName(),
                type));
  }

  /** The values that only its program gets, besides the placeholders' own. */
  Map<String, String> values(Map<String, String> placeholders, LeaseClaims lease) {
    Map<String, String> all = new TreeMap<>(placeholders);
    if (lease.isClaimed() && (stock || classPath.isPresent())) {
      all.put("lease-millis", Long.toString(lease.millis()));
    }
    classPath.ifPresent(own -> {
      all.put("java", System.getProperty("java.home") + "/bin/java");
      all.put(
          "class-path",
          String.join(
              File.pathSeparator,
              own.fill(placeholders),
              jar(ClassProgram.class),
              jar(JsonParser.class)));
    });
    return all;
  }

  private static String jar(Class<?> type) {
    return ClientJvm.path(type.getProtectionDomain().getCodeSource().getLocation()).toString();
  }

  /**
   * TLS and the login of a client that takes no other options.
   *
   * @param given the options of {@code --connect}, which replace those of the same names
   */
  ClientSecurity security(Map<String, String> global, Map<String, String> given) {
    if (protocol.isEmpty() || isConfigurable()) {
      Arguments.refuse(
          !given.isEmpty(),
          "--connect is for the clients of etcd, ZooKeeper, Redis and NATS: give this client its"
              + " options in the description");
      return ClientSecurity.NONE;
    }
    Map<String, String> all = new TreeMap<>();
    options.forEach((key, template) -> {
      String value = template.fill(global);
      if (!value.isEmpty()) {
        all.put(key, ClientSecurity.FILES.contains(key) ? inFolder(value, global) : value);
      }
    });
    all.putAll(given);
    try {
      return given.isEmpty() ? ClientSecurity.read("options", all) : ClientSecurity.read(all);
    } catch (IllegalArgumentException wrong) {
      throw given.isEmpty() ? client.wrong(String.valueOf(wrong.getMessage())) : wrong;
    }
  }

  private static String inFolder(String file, Map<String, String> global) {
    return file.startsWith("/") ? file : global.get("here") + "/" + file;
  }

  /** A relative path starts at the description's folder. */
  Optional<String> passwordFile(Map<String, String> global) {
    return Optional.ofNullable(options.get(ProtocolSystem.PASSWORD_FILE))
        .map(file -> file.fill(global))
        .filter(file -> !file.isEmpty())
        .map(file -> inFolder(file, global));
  }

  /**
   * The protocol's system with the options. An invalid one is reported with its place in the file.
   */
  SystemDefinition define(SystemProvider provider, Map<String, String> global) {
    if (!isConfigurable()) {
      return provider.define(Map.of());
    }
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
      return HostedProtocol.define((ProtocolSystem) provider, values);
    } catch (IllegalArgumentException wrong) {
      throw client.wrong(String.valueOf(wrong.getMessage()));
    }
  }
}
