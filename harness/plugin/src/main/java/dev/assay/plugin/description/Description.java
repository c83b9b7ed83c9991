package dev.assay.plugin.description;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.txn.Consistency;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Claims.PowerLoss;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultNames;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * A description that was read and checked. It comes from a file, whose schema is
 * docs/schema/description.json, or {@linkplain #ofCommands from two options}.
 */
public final class Description {
  /** A setting of this prefix and a variable's name replaces that entry of {@code environment}. */
  static final String VARIABLE = "env.";

  /** The keys that the top level shares with inline groups. */
  static final String SERVER_KEYS =
      "version port command programs environment files settings lists hooks client claims image"
          + " arguments user bounds";

  static final String UPGRADE_HOOKS = "before-upgrade after-upgrade before-rollback after-rollback";
  private static final String HOOKS =
      "init started outage ready leader state leave join members " + UPGRADE_HOOKS;
  private static final String RELATIVE_PATH = "(?!(.*/)?\\.\\.?(/|$))[\\w.-]+(/[\\w.-]+)*";
  private static final Duration HOOK_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration INIT_TIMEOUT = Duration.ofSeconds(30);

  /** It is part of a status query. */
  private static final Duration STATE_TIMEOUT = Duration.ofSeconds(1);

  /** Two locks with a holder and two waiters each. Every client program costs a start. */
  private static final int LIBRARY_CLIENTS = 6;

  final String name;

  /** The port for clients, or {@link Placeholders#ANY_PORT}. */
  final int port;

  /** The built-in system that its nodes run, and that system's settings. */
  final Optional<String> system;

  final Map<String, Template> set;

  final Placeholders placeholders;
  final Optional<String> command;
  final Optional<Template> image;
  final List<Template> arguments;
  final List<String> programs;
  final Map<String, Template> environment;
  final Map<String, Template> files;

  /** By name; {@code version} is one of them. */
  final Map<String, Hook> hooks = new TreeMap<>();

  final List<DescribedAction> actions;
  final ClientChoice client;
  final Claims claims;
  final LeaseClaims lease;
  final Optional<Abilities.User> user;
  final Bounds bounds;

  /** The values that a search draws for some of the settings. */
  final Map<String, List<String>> varied;

  /** How many writes a node must miss to need a snapshot; 0 if the file does not say. */
  final int snapshotAfter;

  /** A regular expression for the log line of an installed snapshot; empty if there is none. */
  final String snapshotLog;

  final List<String> nonVoters;
  final List<DescribedGroup> groups;

  final YamlValue top;
  private final DescribedSecrets secrets;
  private final Defaults defaults;
  private final boolean joinsAfterStart;
  private final boolean rollsBack;
  private final YamlValue workloads;

  /** What the server guarantees. A {@code failover} of zero means none. */
  record Claims(
      String registers,
      Optional<String> transactions,
      Duration failover,
      Duration recovery,
      boolean restarts,
      boolean keepsData,
      PowerLoss powerLoss,
      Abilities.LostDisks lostDisks,
      String checkedFiles,
      boolean isolatedLogWrites,
      Optional<Abilities.ClockDrift> clockDrift,
      boolean syncsFolders,
      boolean partialPartitions,
      ClaimedInvariants invariants) {}

  /** Defaults for a run's options; empty where the file gives none. */
  public record Defaults(
      List<String> faults,
      Optional<Integer> nodes,
      Optional<Integer> concurrency,
      Optional<Integer> rate,
      Optional<Duration> timeLimit,
      boolean steadyPartitions) {}

  /** Throws {@link IllegalArgumentException}, with file and line, for a mistake in the file. */
  public static Description read(Path file) throws IOException {
    return of(YamlFile.read(file));
  }

  /**
   * Translates {@code --server} and {@code --client}; {@code server} is empty if the nodes are
   * started otherwise. The commands run in the working directory. They declare nothing, so the
   * cluster chooses the ports, any setting is accepted, and the client's greeting has the claims.
   */
  public static Description ofCommands(String server, String client) {
    Map<String, Object> keys = new TreeMap<>(Map.of("claims", Map.of("recovery", "20s")));
    keys.put("client", Map.of("program", client));
    if (!server.isEmpty()) {
      keys.put("command", server);
    }
    return new Description(YamlFile.of(Path.of("--client"), keys), "own", List.of(), true);
  }

  static Description of(YamlValue top) {
    var _ =
        top.withKeys(
            "name "
                + SERVER_KEYS
                + " actions vary snapshot-after snapshot-log non-voters defaults groups subject"
                + " system set");
    String name =
        top.get("name").text("[a-z0-9-]{1,40}", "up to 40 lower-case letters, digits, dashes");
    return new Description(top, name, DescribedGroup.names(top.get("groups"), name));
  }

  /** Reads the top level or an inline group, whose placeholders may name these groups. */
  Description(YamlValue top, String name, List<String> groupNames) {
    this(top, name, groupNames, false);
  }

  private Description(YamlValue top, String name, List<String> groupNames, boolean ofCommands) {
    this.name = name;
    this.top = top;
    system = system(top);
    port = ofCommands ? Placeholders.ANY_PORT : port(top.get("port"), system);
    placeholders = new Placeholders(top, port, groupNames);
    Map<String, String> global = placeholders.global(Map.of());
    Map<String, String> node = placeholders.withoutCluster(Map.of());
    Function<YamlValue, String> script =
        ofCommands ? Template::literalScript : value -> Template.script(value, node.keySet());
    command = top.get("command").optional(script);
    image = top.get("image").optional(value -> Template.of(value, value.text(), global));
    top.require(ofCommands || isStartable(), "command, system or image is missing");
    set = system.isPresent() ? settings(top, global) : Map.of();
    arguments = top.get("arguments").list(value -> Template.of(value, value.scalar(), node));
    top.get("arguments").require(arguments.isEmpty() || image.isPresent(), "needs the key image");
    programs = top.get("programs").list(value -> value.text("[\\w.+-]+", "a program's name"));
    environment = templates(top.get("environment"), "[A-Za-z_]\\w*", "a variable's name", node);
    files =
        templates(top.get("files"), RELATIVE_PATH, "a relative path in the node's folder", node);
    readVersion(top.get("version"), global.keySet());
    Map<String, String> ofHooks = withSecret(node, top.get("hooks").withKeys(HOOKS));
    readHooks(top.get("hooks"), ofHooks);
    joinsAfterStart = isAfterStart(top.get("hooks").get("join"));
    actions = DescribedAction.all(top.get("actions"), ofHooks);
    client = new ClientChoice(top, script, global);
    claims = claims(top.get("claims"));
    rollsBack = top.get("claims").get("rollback").optional(YamlValue::bool).orElse(false);
    lease = DescribedLease.of(top);
    defaults = defaults(top.get("defaults"), groupNames);
    user = user(top);
    bounds = bounds(top);
    groups = groups(top.get("groups"), groupNames, global);
    varied = placeholders.varied(top.get("vary"));
    snapshotAfter = top.get("snapshot-after").optional(it -> it.integer(1, 20_000)).orElse(0);
    snapshotLog = top.get("snapshot-log").optional(Description::linePattern).orElse("");
    nonVoters = top.get("non-voters").list(it -> it.text("n[1-9]", "a node's name, such as n4"));
    secrets = new DescribedSecrets(top, this);
    workloads = workloads(top.get("defaults").get("workloads"));
  }

  private boolean isStartable() {
    return hasCommandOrSystem() || image.isPresent();
  }

  /** The values that the key {@code set} gives to a group's or a built-in system's settings. */
  static Map<String, Template> settings(YamlValue owner, Map<String, String> global) {
    return templates(owner.get("set"), "[\\w.-]+", "a setting's name", global);
  }

  private static YamlValue workloads(YamlValue names) {
    var _ = names.list(value -> value.text("[a-z0-9-]{1,40}", "a workload's name"));
    return names;
  }

  /** A built-in system brings all that starts and observes its nodes. */
  private static Optional<String> system(YamlValue top) {
    YamlValue system = top.get("system");
    List<String> known = StockServer.PORTS.keySet().stream().sorted().toList();
    for (String key : List.of("command", "image", "files", "hooks", "actions", "vary")) {
      top.get(key)
          .require(!system.present() || !top.get(key).present(), "cannot stand beside system");
    }
    // In a group, this key has the group's settings.
    top.get("set")
        .require(
            system.present() || !top.path().isEmpty() || !top.get("set").present(),
            "needs the key system");
    return system.optional(value -> value.oneOf("system", known));
  }

  private static int port(YamlValue port, Optional<String> system) {
    return system
        .filter(_ -> !port.present())
        .map(StockServer.PORTS::get)
        .orElseGet(() -> port.integer(1, 65_535));
  }

  private static List<DescribedGroup> groups(
      YamlValue all, List<String> names, Map<String, String> global) {
    return names.stream()
        .filter(name -> all.get(name).present())
        .map(name -> new DescribedGroup(name, all.get(name), names, global))
        .toList();
  }

  static Optional<Abilities.User> user(YamlValue server) {
    YamlValue user = server.get("user");
    user.require(
        !user.present() || user.scalar().matches("[A-Za-z_][\\w.-]{0,31}|\\d{1,9}"),
        "expected a user's name or number");
    return user.optional(YamlValue::scalar).map(Abilities.User::new);
  }

  static Bounds bounds(YamlValue server) {
    YamlValue all = server.get("bounds").withKeys(String.join(" ", Bounds.Resource.words()));
    Map<Bounds.Resource, Long> given = new EnumMap<>(Bounds.Resource.class);
    for (Bounds.Resource resource : Bounds.Resource.values()) {
      YamlValue value = all.get(resource.word());
      Optional<String> text = value.optional(YamlValue::scalar);
      try {
        text.ifPresent(amount -> given.put(resource, resource.parse(amount)));
      } catch (IllegalArgumentException wrong) {
        throw value.wrong(String.valueOf(wrong.getMessage()));
      }
    }
    return new Bounds(given);
  }

  private static Optional<String> word(YamlValue value, String what, List<String> known) {
    return value.optional(given -> given.oneOf(what, known));
  }

  static Map<String, Template> templates(
      YamlValue map, String keyPattern, String keyForm, Map<String, String> known) {
    return map.map(keyPattern, keyForm, value -> Template.of(value, value.scalar(), known));
  }

  private static boolean isAfterStart(YamlValue join) {
    return join.isMapping() && join.get("after-start").optional(YamlValue::bool).orElse(false);
  }

  /** The placeholders of hooks and actions. */
  private static Map<String, String> withSecret(Map<String, String> node, YamlValue hooks) {
    Map<String, String> values = new TreeMap<>(node);
    if (hooks.get("init").present() && hooks.get(StartHook.NAME).present()) {
      values.put(InitSecret.PLACEHOLDER, "");
    }
    return values;
  }

  /** Whether the output of the hook {@code init} is a secret for the other hooks. */
  boolean hasSecret() {
    return hooks.containsKey("init") && hooks.containsKey(StartHook.NAME);
  }

  private void readVersion(YamlValue version, Set<String> known) {
    if (version.present()) {
      hooks.put("version", new Hook("version", Template.script(version, known), INIT_TIMEOUT));
    }
  }

  private void readHooks(YamlValue all, Map<String, String> node) {
    for (String hook : HOOKS.split(" ", -1)) {
      YamlValue value = all.get(hook);
      boolean change = hook.equals("leave") || hook.equals("join");
      Set<String> known =
          new TreeSet<>((change ? Placeholders.withMember(node, node) : node).keySet());
      if (hook.contains("-")) {
        known.add(Parameters.REMAINING);
      }
      Duration timeout =
          switch (hook) {
            case "init", "outage" -> INIT_TIMEOUT;
            case "state" -> STATE_TIMEOUT;
            default -> HOOK_TIMEOUT;
          };
      if (value.isMapping()) {
        var _ = value.withKeys(hook.equals("join") ? "run timeout after-start" : "run timeout");
        timeout = value.get("timeout").optional(YamlValue::time).orElse(timeout);
        hooks.put(hook, new Hook(hook, Template.script(value.get("run"), known), timeout));
      } else if (value.present()) {
        hooks.put(hook, new Hook(hook, Template.script(value, known), timeout));
      }
    }
    long ofMembers = Stream.of("leave", "join", "members").filter(hooks::containsKey).count();
    all.require(ofMembers == 0 || ofMembers == 3, "leave, join and members must be given together");
  }

  private static Claims claims(YamlValue claims) {
    var _ =
        claims.withKeys(
            "registers transactions failover recovery keeps-data power-loss checked-files"
                + " isolated-log-writes clock-drift file-system partial-partitions invariants"
                + " restarts disk-wipe disk-rollback lease lease-clock loss-noticed-within"
                + " handover rollback");
    boolean restarts = claims.get("restarts").optional(YamlValue::bool).orElse(true);
    boolean keepsData = claims.get("keeps-data").optional(YamlValue::bool).orElse(true);
    claims.get("restarts").require(restarts || !keepsData, "false needs keeps-data: false");
    return new Claims(
        word(claims.get("registers"), "model", List.of("linearizable", "sequential", "none"))
            .orElse("linearizable"),
        word(claims.get("transactions"), "model", Consistency.names()),
        claims.get("failover").optional(Description::failover).orElse(Duration.ofSeconds(10)),
        claims.get("recovery").optional(YamlValue::time).orElse(Duration.ofSeconds(30)),
        restarts,
        keepsData,
        claims
            .get("power-loss")
            .optional(value -> powerLoss(value, keepsData))
            .orElse(PowerLoss.UNSTATED),
        lostDisks(claims, keepsData),
        claims.get("checked-files").optional(Description::glob).orElse(""),
        claims.get("isolated-log-writes").optional(YamlValue::bool).orElse(false),
        claims.get("clock-drift").optional(Description::drift),
        word(claims.get("file-system"), "model", List.of("journaling", "posix"))
            .equals(Optional.of("posix")),
        partialPartitions(claims),
        DescribedInvariants.of(claims.get(ClaimedInvariants.NAME), keepsData));
  }

  private static boolean partialPartitions(YamlValue claims) {
    YamlValue value = claims.get("partial-partitions");
    boolean claimed = value.optional(YamlValue::bool).orElse(false);
    boolean none =
        claims.get("failover").optional(Description::failover).filter(Duration::isZero).isPresent();
    value.require(!claimed || !none, "cannot be true with failover: none");
    return claimed;
  }

  private static Abilities.ClockDrift drift(YamlValue value) {
    String text = value.text("([1-9]|[1-8]\\d|90)%", "a percentage from 1% to 90%");
    return new Abilities.ClockDrift(10_000 * Long.parseLong(text.replace("%", "")));
  }

  private static PowerLoss powerLoss(YamlValue value, boolean keepsData) {
    if (value.scalar().equals("minority")) {
      value.require(keepsData, "cannot be minority with keeps-data: false");
      return PowerLoss.MINORITY;
    }
    value.require(value.scalar().matches("(?i)true|false"), "expected true, false or minority");
    value.require(keepsData || !value.bool(), "cannot be true with keeps-data: false");
    return value.bool() ? PowerLoss.CLAIMED : PowerLoss.DISCLAIMED;
  }

  private static Abilities.LostDisks lostDisks(YamlValue claims, boolean keepsData) {
    Set<ActionKind> faults = new TreeSet<>();
    for (ActionKind fault : List.of(ActionKind.DISK_WIPE, ActionKind.DISK_ROLLBACK)) {
      YamlValue value = claims.get(fault.word());
      if (value.optional(YamlValue::bool).orElse(false)) {
        value.require(keepsData, "cannot be true with keeps-data: false");
        faults.add(fault);
      }
    }
    return new Abilities.LostDisks(faults);
  }

  private static Duration failover(YamlValue value) {
    return value.scalar().equals("none") ? Duration.ZERO : value.time();
  }

  private static String linePattern(YamlValue value) {
    String text =
        value.text(
            "[^\\x00\\r\\n]{1,200}", "a regular expression of up to 200 characters, in one line");
    try {
      value.require(
          !Pattern.compile(text).matcher("").find(),
          "matches an empty line; give words that only the line of an installed snapshot has");
      return text;
    } catch (PatternSyntaxException e) {
      throw value.wrong(
          "not a regular expression: %s; put \\ before a literal bracket or other special character"
              .formatted(e.getDescription()));
    }
  }

  private static String glob(YamlValue value) {
    try {
      var _ = FileSystems.getDefault().getPathMatcher("glob:" + value.text());
      return value.text();
    } catch (PatternSyntaxException e) {
      throw value.wrong("not a glob: " + e.getDescription());
    }
  }

  private Defaults defaults(YamlValue defaults, List<String> groups) {
    var _ =
        defaults.withKeys("workloads faults nodes concurrency rate time-limit steady-partitions");
    List<String> faults = new ArrayList<>(FaultKind.words());
    faults.addAll(FaultKind.GROUPS);
    for (String fault : List.copyOf(faults)) {
      groups.forEach(group -> faults.add(group + ":" + fault));
    }
    faults.add(FaultNames.NONE);
    actions.forEach(action -> faults.add(ActionNames.kind(action.name())));
    Optional<LeaseClaims> library = Optional.of(lease).filter(it -> isStock() && it.ofClient());
    return new Defaults(
        defaults.get("faults").list(value -> value.oneOf("fault", faults)),
        // The replicas of Redis may lose a lock by design.
        defaults
            .get("nodes")
            .optional(value -> value.integer(1, 9))
            .or(() -> system.filter("redis"::equals).map(_ -> 1)),
        defaults
            .get("concurrency")
            .optional(value -> value.integer(1, 500))
            .or(() -> library.map(_ -> LIBRARY_CLIENTS)),
        defaults.get("rate").optional(value -> value.integer(0, 1_000_000)),
        defaults
            .get("time-limit")
            .optional(YamlValue::time)
            .or(() -> library.map(DescribedLease::timeLimit)),
        defaults.get("steady-partitions").optional(YamlValue::bool).orElse(false));
  }

  /** Whether it comes from {@link #ofCommands}, and not from a file. */
  public boolean isOfCommands() {
    return port == Placeholders.ANY_PORT;
  }

  /** The name of the built-in system whose clients it uses. */
  public Optional<String> protocol() {
    return client.protocol;
  }

  /**
   * The default workloads, which a plugin may define. Throws as {@link #read} if one is unknown.
   */
  public List<String> workloads(List<String> known) {
    return workloads.list(value -> value.oneOf("workload", known));
  }

  public DescribedSecrets secrets() {
    return secrets;
  }

  /** Whether a run's setting replaces an entry of {@code environment}. */
  boolean isVariable(String setting) {
    return setting.startsWith(VARIABLE)
        && environment.containsKey(setting.substring(VARIABLE.length()));
  }

  /** Whether a run's setting is meant for the built-in system that it names. */
  boolean isOfSystem(String setting) {
    return system.filter(it -> setting.startsWith(it + ".")).isPresent();
  }

  /** Whether its nodes run a built-in system. */
  public boolean isStock() {
    return system.isPresent();
  }

  public Defaults defaults() {
    return defaults;
  }

  /** Whether all nodes can run in containers. */
  public boolean hasImage() {
    return servers()
        .allMatch(each ->
            each.image.isPresent() || (each.command.isPresent() && !each.programs.isEmpty()));
  }

  /** Whether some nodes run from a saved image, which no container engine has. */
  public boolean hasImageFile() {
    return servers()
        .filter(each -> each.command.isEmpty())
        .flatMap(each -> each.image.map(it -> it.fill(each.placeholders.global(Map.of()))).stream())
        .anyMatch(image -> image.matches("[./].*"));
  }

  private Stream<Description> servers() {
    return Stream.concat(
        Stream.of(this), groups.stream().flatMap(group -> group.description.stream()));
  }

  /** The nodes of each group but the main one, in start order. */
  public Map<String, List<String>> otherGroups() {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    groups.forEach(group -> nodes.put(group.name, NodeGroups.names(group.name, group.nodes)));
    return nodes;
  }

  /** Whether it claims that upgraded nodes can return to the older version. */
  public boolean claimsRollback() {
    return rollsBack;
  }

  /** Whether the fault {@code membership} is possible. */
  public boolean changesMembers() {
    return hooks.containsKey("members");
  }

  /** Whether a new member is started before the hook {@code join} is called. */
  public boolean joinsAfterStart() {
    return joinsAfterStart;
  }

  /** The nodes that it declares not to vote. */
  public List<String> nonVoters() {
    return nonVoters;
  }

  /** The names of the maintenance actions. */
  public List<String> actionNames() {
    return actions.stream().map(DescribedAction::name).toList();
  }

  /** Whether all nodes can run outside containers. */
  public boolean hasCommand() {
    return servers().allMatch(Description::hasCommandOrSystem);
  }

  private boolean hasCommandOrSystem() {
    return command.isPresent() || system.isPresent();
  }

  /** Whether its command or its list of programs names Java. */
  public boolean runsJava() {
    // The built-in systems have their own archives.
    return system.isEmpty()
        && (programs.contains("java") || command.orElse("").matches("(?s).*\\bjava\\b.*"));
  }
}
