package dev.assay.engine.define;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.node.Endpoint;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Workload;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.engine.workload.PluginJar;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Merges and validates the user-supplied parts of a run. */
final class OwnOptions {
  private OwnOptions() {}

  /** Overrides {@code base}; throws {@link UsageException} for bad or conflicting options. */
  static RunSpec.Own merged(RunSpec.Own given, RunSpec.Own base) {
    boolean described = !given.file().isEmpty();
    RunSpec.Own speaker =
        given.client().isEmpty() && !PluginJar.hasSystem(given.plugin()) && !described
            ? base
            : given;
    // Commands and credentials belong to one cluster and must not be used on another.
    RunSpec.Own place =
        given.endpoints().isEmpty() && given.server().isEmpty() && !described ? base : given;
    Map<String, String> commands = new TreeMap<>(place.faultCommands());
    commands.putAll(given.faultCommands());
    Map<String, String> connect = new TreeMap<>(place.connect());
    connect.putAll(given.connect());
    RunSpec.Own own =
        new RunSpec.Own(
            UserSystem.parsed(place.endpoints()).stream().map(Endpoint::toString).toList(),
            speaker.client(),
            absolute(plugin(given, base, speaker)),
            place.server(),
            given.consistency().isEmpty()
                ? base.consistency()
                : UserSystem.known(given.consistency()),
            commands,
            given.nodeNames().isEmpty() ? place.nodeNames() : given.nodeNames(),
            (given.faultTimeoutMillis() == 0 ? place : given).faultTimeoutMillis(),
            UsageException.unlessGiven(() -> ClientSecurity.checked(connect)),
            absolute(speaker.file()),
            absolute((given.compose().isEmpty() ? place : given).compose()),
            given.hosts().isEmpty() ? base.hosts() : given.hosts());
    requireConsistent(own);
    requireCommands(own);
    requireHosts(own);
    return own;
  }

  /** An earlier run's workloads remain when its system is replaced. */
  private static String plugin(RunSpec.Own given, RunSpec.Own base, RunSpec.Own speaker) {
    return !given.plugin().isEmpty()
        ? given.plugin()
        : (PluginJar.hasWorkloads(base.plugin()) ? base : speaker).plugin();
  }

  private static String absolute(String file) {
    return file.isEmpty() ? "" : Path.of(file).toAbsolutePath().normalize().toString();
  }

  private static void requireConsistent(RunSpec.Own own) {
    boolean client = !own.client().isEmpty();
    boolean server = !own.server().isEmpty();
    boolean endpoints = !own.endpoints().isEmpty();
    refuse(
        !own.file().isEmpty() && (client || server || endpoints),
        "--file describes the whole system: omit --server, --client and --endpoints");
    refuse(
        (client || !own.file().isEmpty())
            && !own.plugin().isEmpty()
            && !PluginJar.hasWorkloads(own.plugin()),
        "with --client or --file, a plugin can only add workloads, but "
            + own.plugin()
            + " is not a jar with META-INF/services/"
            + Workload.class.getName());
    refuse(
        client && !endpoints && !server && own.compose().isEmpty(),
        "--client needs servers to connect to: give --endpoints or --server");
    refuse(server && endpoints, "--server does not apply to the running servers of --endpoints");
    refuse(
        !own.compose().isEmpty() && (server || endpoints),
        "--compose starts the nodes: omit --server and --endpoints");
    refuse(server && !client, "--server needs --client");
  }

  private static void requireHosts(RunSpec.Own own) {
    refuse(
        !UserSystem.hosts(own.hosts()).isEmpty()
            && !(own.endpoints().isEmpty()
                && (own.compose() + own.server()).isEmpty()
                && (!own.file().isEmpty() || !PluginJar.hasSystem(own.plugin()))),
        "--hosts runs a built-in system or a description file: omit --endpoints, --compose,"
            + " --server and --plugin");
  }

  private static void requireCommands(RunSpec.Own own) {
    if (own.faultCommands().isEmpty()) {
      refuse(!own.nodeNames().isEmpty(), "--node-names needs --fault-command or --fault-set");
      refuse(own.faultTimeoutMillis() != 0, "--fault-timeout needs --fault-command or --fault-set");
      return;
    }
    refuse(own.endpoints().isEmpty(), "--fault-command and --fault-set need --endpoints");
    var _ = UsageException.unlessGiven(() -> new FaultCommands(own.faultCommands()));
    List<String> names = UserSystem.names(own);
    refuse(
        names.size() != own.endpoints().size() || Set.copyOf(names).size() < names.size(),
        "fault commands need a distinct name for each endpoint: give --node-names");
    // This keeps a name one word and not an option, even inside a command's quotes.
    names.forEach(name ->
        refuse(
            !name.matches("[\\w:/][\\w.:/@-]*"),
            "a node name may contain only letters, digits and .:/@-_, not '" + name + "'"));
  }
}
