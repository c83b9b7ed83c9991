package dev.assay.server.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** The command line of {@link Main}: a configuration file, options, or both. */
final class Options {
  static final String HELP =
      """
      Usage: assay server [OPTIONS] [zoo.cfg]
      Start one node of the reference server. Options override zoo.cfg, which overrides -D flags.

      Node:
        --data DIR             The data directory (dataDir). Required unless the file sets it.
        --id N                 The N of this node's server.N line. Default: DIR/myid, else 1.
        --heap SIZE            The maximum heap size, such as 4g. Default: the JVM's.
      ClientChannels:
        --port PORT            The client port; 0 picks a free one. Default: 2181.
        --host HOST            The address to listen on; 0.0.0.0 means all. Default: 127.0.0.1.
      Other settings:
        --set KEY=VALUE        Set any zoo.cfg key. Repeatable. The keys are in
                               reference-server/docs/operating.md.
        -Dzookeeper.KEY=VALUE  Set a key with a ZooKeeper system property. Repeatable.
        --bug NAME[,NAME]      Enable seeded bugs (see "assay bugs list"). Default: none.
        -h, --help             Print this help and exit.

      Examples:
        # Start a single node without a file
        assay server --port 2181 --data data
        # Start node 2 of the ensemble that zoo.cfg describes
        assay server zoo.cfg --id 2 --heap 4g
        # Accept remote clients, and serve /health and /metrics on local port 8080
        assay server --data data --host 0.0.0.0 --set admin.serverPort=8080
      """;

  private static final Map<String, String> KEYS =
      Map.of(
          "--port", "clientPort",
          "--host", "clientPortAddress",
          "--data", "dataDir",
          "--id", "myid",
          "--bug", "bug");

  /** The prefix of ZooKeeper's system properties. */
  private static final String FLAG = "zookeeper.";

  /** ZooKeeper's system properties that lack the prefix. */
  private static final Set<String> FLAGS =
      Set.of(
          "jute.maxbuffer",
          "readonlymode.enabled",
          "znode.container.checkIntervalMs",
          "znode.container.maxNeverUsedIntervalMs",
          "znode.container.maxPerMinute");

  private Options() {}

  /** Throws {@link StartFailure} if the arguments or the files that they name are invalid. */
  static ServerConfig parse(List<String> arguments) {
    return parse(arguments, new Properties());
  }

  /** The same with system properties, which the file overrides. */
  static ServerConfig parse(List<String> arguments, Properties properties) {
    List<Setting> settings = new ArrayList<>();
    for (String name : properties.stringPropertyNames()) {
      if (name.startsWith(FLAG) || FLAGS.contains(name)) {
        String key = name.startsWith(FLAG) ? name.substring(FLAG.length()) : name;
        settings.add(new Setting("-D" + name, key, properties.getProperty(name, "").strip()));
      } else if (ServerConfig.keys().contains(name) && name.matches(SecurityKeys.FAMILIES)) {
        throw StartFailure.usage("-D" + name + ": use -D" + FLAG + name);
      }
    }
    if (arguments.isEmpty()) {
      throw wrong("pass a configuration file or options");
    }
    List<Setting> fromOptions = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (!argument.startsWith("--")) {
        settings.addAll(ZooCfgParser.settings(new Setting("the file", "name", argument).path()));
        continue;
      }
      if (++i == arguments.size()) {
        throw wrong(argument + " needs a value");
      }
      fromOptions.add(option(argument, arguments.get(i)));
    }
    settings.addAll(fromOptions);
    return ServerConfigReader.read(settings);
  }

  private static Setting option(String name, String value) {
    String key = KEYS.get(name);
    if (key != null) {
      return new Setting(name, key, value);
    }
    if (name.equals("--heap")) {
      throw wrong("the heap size must be set when the JVM starts: use java -Xmx" + value);
    }
    int equals = value.indexOf('=');
    if (!name.equals("--set") || equals <= 0) {
      throw wrong("unknown option " + name + " " + value);
    }
    return new Setting(name, value.substring(0, equals).trim(), value.substring(equals + 1).trim());
  }

  private static StartFailure wrong(String why) {
    return StartFailure.usage(why + "; see 'assay server --help'");
  }
}
