package dev.assay.engine.backend;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.run.GapExcuses;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Secrets;
import dev.assay.core.run.Seed;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.Topology;
import dev.assay.engine.Backend;
import dev.assay.engine.CrashState;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.ProgramChecksums;
import dev.assay.engine.Recording;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.nemesis.FaultKinds;
import dev.assay.report.cause.Payload;
import dev.assay.virtual.cluster.Layout;
import dev.assay.virtual.cluster.NodeJvms;
import dev.assay.virtual.cluster.Support;
import dev.assay.virtual.cluster.VirtualCluster;
import dev.assay.virtual.kernel.EventTrace;
import dev.assay.virtual.kernel.Fingerprint;
import dev.assay.virtual.linux.DescriptionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Unmodified servers on virtual time, in this process. A seed repeats a run exactly. */
final class VirtualBackend extends RealBackend {
  /** Operations per second without {@code --rate}. Each costs real time, but waiting does not. */
  static final double USUAL_RATE = 50;

  /** The hosted programs' variables, unless they are this process's. */
  private final @Nullable Map<String, String> environment;

  private final @Nullable ReplayedRun earlier;
  private final ReplayOverrides variation;
  private final Archives archives;

  VirtualBackend() {
    this(null, null, ReplayOverrides.NONE, (_, _) -> NodeJvms.USUAL);
  }

  private VirtualBackend(
      @Nullable Map<String, String> environment,
      @Nullable ReplayedRun earlier,
      ReplayOverrides variation,
      Archives archives) {
    super(StartDate.CLUSTER, "");
    this.environment = environment;
    this.earlier = earlier;
    this.variation = variation;
    this.archives = archives;
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return VirtualCluster.capabilities();
  }

  @Override
  public boolean supports(Feature feature) {
    // A replay with that option would differ from its run. Only shrinking stops early here.
    return feature != Feature.EARLY_STOP;
  }

  @Override
  public double rate(double usual) {
    return usual > 0 ? Math.min(usual, USUAL_RATE) : USUAL_RATE;
  }

  @Override
  public boolean controlsLinks(SystemDefinition tested) {
    return true;
  }

  @Override
  public FaultKinds.Means means(
      SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    List<NodeGroup> others =
        tested.otherGroups().stream()
            .map(it ->
                new NodeGroup(
                    it.name(),
                    hosted(it.server(), it.settings()),
                    it.count(),
                    it.settings(),
                    it.side()))
            .toList();
    var system = new SystemDefinition(hosted(tested.server(), settings), tested.clients(), others);
    return super.means(system, settings, own);
  }

  private static ServerDefinition hosted(ServerDefinition given, Map<String, String> settings) {
    ServerDefinition server =
        given.neededImage(settings).isEmpty()
            ? given
            : given.without(
                "a guest cannot change its image; use --cluster docker", ActionKind.UPGRADE);
    return server.ability(Abilities.VirtualTime.class).filter(it -> !it.membership()).isEmpty()
        ? server
        : server.without(
            "it needs a client on real time; use --cluster namespace", ActionKind.MEMBERSHIP);
  }

  @Override
  public String unavailable() {
    return Support.lack();
  }

  @Override
  public String missing(SystemDefinition system, Map<String, String> settings) {
    Topology topology = system.topology(1, settings);
    for (NodeGroup group : topology.groups()) {
      UsageException.refuse(
          group.server().ability(Abilities.VirtualTime.class).isEmpty(),
          ("--cluster virtual cannot host %s: it supports descriptions, built-in servers and"
                  + " plugins that implement OwnServer; use --cluster namespace")
              .formatted(group.server().name()));
    }
    return Support.platform().isEmpty() ? topology.missing() : Support.platform();
  }

  @Override
  String version(ServerDefinition server, Map<String, String> settings) {
    return server
        .neededImage(settings)
        .map(image -> "image " + ComposedSystem.shown(image))
        .orElseGet(() -> super.version(server, settings));
  }

  @Override
  boolean hasDisks(RunSpec spec) {
    return true;
  }

  /** The nodes always have disks with a crash model, whose calls are traced. */
  @Override
  Set<ActionKind> planned(TestDefinition test) {
    Set<ActionKind> planned = super.planned(test);
    planned.add(ActionKind.POWER_LOSS);
    return planned;
  }

  @Override
  public ReplayOverrides variation() {
    return variation;
  }

  @Override
  public Backend with(ReplayOverrides other) {
    return new VirtualBackend(environment, earlier, other, archives);
  }

  @Override
  public Backend withArchives(Archives source) {
    return new VirtualBackend(environment, earlier, variation, source);
  }

  @Override
  public Backend resembling(RunDescription run) {
    return new VirtualBackend(environment(run), null, variation, archives);
  }

  @Override
  public Backend replaying(RunDescription run, RunFiles files, List<String> changes)
      throws IOException {
    return ReplayedRun.of(run, files, changes)
        .<Backend>map(it -> new VirtualBackend(environment(run), it, variation, archives))
        .orElse(this);
  }

  /** Drawing reacts to the run, so it gives the same faults only on the same emulation. */
  @Override
  public boolean drawsAgain(RunDescription run) {
    return RunDescription.DRAWN.equals(run.hosted().get(RunDescription.PLAN))
        && ReplayedRun.emulation(run).equals(ReplayedRun.PRESENT_EMULATION);
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener) {
    throw new UnsupportedOperationException("a VirtualStage opens the cluster");
  }

  /**
   * The variables of an earlier run, whose {@code PATH} may have been another. The fixed ones
   * belong to the emulation.
   */
  private static Map<String, String> environment(RunDescription run) {
    Map<String, String> stored = new TreeMap<>();
    run.hosted()
        .forEach((key, value) -> {
          if (key.startsWith(RunDescription.VARIABLE)) {
            stored.put(key.substring(RunDescription.VARIABLE.length()), value);
          }
        });
    if (ReplayedRun.emulation(run).equals(ReplayedRun.PRESENT_EMULATION)) {
      return stored;
    }
    Map<String, String> all = Layout.environment();
    stored.keySet().retainAll(RunDescription.INHERITED);
    all.putAll(stored);
    return all;
  }

  /** After a crash, the programs must not draw the random bytes of their earlier starts again. */
  private static Seed seed(TestDefinition test) {
    Seed seed = new Seed(test.spec().seed());
    CrashState state = test.state();
    return state == null ? seed : seed.fork("crash").fork(state.history().size());
  }

  @Override
  Sequel recordHistory(Recording recording) throws IOException, InterruptedException {
    TestDefinition test = recording.test();
    RunFiles files = recording.files();
    UsageException.refuse(
        recording.listener().keep(), "nothing can reach a virtual cluster: omit --keep");
    VirtualCluster.Setting setting =
        setting(test, files, archives.of(test.spec(), recording.listener()));
    ClaimedInvariants claims = claims(test);
    VirtualStage stage = VirtualStage.record(recording, setting, variation, claims);
    store(recording, setting, stage.executed(), claims);
    if (stage.notStarted().isPresent()) {
      requireExcuse(recording, stage.notStarted().get());
    }
    Path description = setting.description().orElse(Path.of("")).toAbsolutePath();
    var checksums = ProgramChecksums.of(programs(stage.trace()), description.resolveSibling(""));
    checksums.add(description);
    checksums.write(files.checksums());
    recording.listener().notice(compare(setting.fingerprint(), checksums, files));
    if (stops() && Files.notExists(files.stopped())) {
      recording.listener().notice("the run ended before the time of --stop-at");
    }
    return new Sequel() {
      @Override
      public void explain(List<Entry> evidence) {
        if (!evidence.isEmpty() || variation.branch() != null || stops()) {
          writeTrace(stage.trace(), files);
        }
      }
    };
  }

  private ClaimedInvariants claims(TestDefinition test) {
    ClaimedInvariants claims = RealStage.settings(test, Duration.ZERO).invariants();
    return earlier == null ? claims : earlier.repeated(claims);
  }

  private VirtualCluster.Setting setting(TestDefinition test, RunFiles files, NodeJvms jvms)
      throws IOException {
    return new VirtualCluster.Setting(
        files.folder(),
        planned(test),
        seed(test),
        StartDate.of(test.spec()),
        test.spec().variety().timing(),
        environment == null ? Layout.environment() : environment,
        namedPaths(test),
        systemFile(test.spec().own()),
        jvms,
        new Fingerprint(earlier == null ? new byte[0] : earlier.trail()));
  }

  private static void store(
      Recording recording,
      VirtualCluster.Setting setting,
      ReplayOverrides executed,
      ClaimedInvariants claims)
      throws IOException {
    Fingerprint fingerprint = setting.fingerprint();
    Map<String, String> hosted = executed.stored();
    setting
        .environment()
        .forEach((name, value) -> hosted.put(RunDescription.VARIABLE + name, value));
    hosted.put(RunDescription.EMULATION, ReplayedRun.PRESENT_EMULATION);
    if (!claims.catchesUp().isEmpty()) {
      hosted.put(RunDescription.CATCHES_UP, claims.catchesUp());
    }
    hosted.put(RunDescription.BACKS_OFF, "true");
    hosted.put(RunDescription.HASH, fingerprint.hash());
    hosted.put(RunDescription.SYSTEM_CALLS, Long.toString(fingerprint.calls()));
    hosted.put(
        RunDescription.PLAN, recording.test().faults().fixed() ? "fixed" : RunDescription.DRAWN);
    RunFiles files = recording.files();
    RunSpecJson.write(files.run(), RunSpecJson.read(files.run()).withHosted(hosted));
    OutputException.unlessWritten(
        files.trail(), () -> Files.write(files.trail(), fingerprint.trail()));
  }

  /** A cluster that did not start gets a verdict only if a gap could explain that. */
  private void requireExcuse(Recording recording, String reason) throws IOException {
    RunFiles files = recording.files();
    // The history must not depend on the run's folder.
    String relative =
        reason
            .replace(files.folder().toAbsolutePath().normalize() + "/", "")
            .replace(files.folder() + "/", "");
    if (new GapExcuses(append(files, Events.NOT_STARTED, relative)).failedStart().isEmpty()) {
      throw new NotStartedException(
          notStarted(recording.test().spec(), reason, files)
              + " (on virtual time, Linux is emulated and nodes never run as root; compare with"
              + " --cluster namespace)");
    }
  }

  /** Adds an event to the finished history, so that any later check sees it, and returns both. */
  private static List<Entry> append(RunFiles files, String event, String detail)
      throws IOException {
    List<Entry> history = new ArrayList<>(History.read(files.history()).entries());
    Entry entry =
        Entry.line(
                history.size(),
                EntryType.EVENT,
                new Actor.Nemesis(),
                event,
                Map.of("detail", detail))
            .withTime(history.getLast().time());
    OutputException.unlessWritten(
        files.history(),
        () ->
            Files.writeString(
                files.history(), EntryJson.toLine(entry) + "\n", StandardOpenOption.APPEND));
    history.add(entry);
    return history;
  }

  private static List<String> programs(EventTrace trace) {
    return trace.programs().stream().map(DescriptionFolder::relative).toList();
  }

  private boolean stops() {
    return variation.stopNanos() != ReplayOverrides.NEVER;
  }

  private static void writeTrace(EventTrace trace, RunFiles files) {
    TracedEvent.write(
        trace.events().stream()
            .map(each -> each.withBytes(Payload.masked(each.bytes(), Secrets::masked)))
            .toList(),
        files.events());
    OutputException.unlessWritten(
        files.programs(), () -> Files.write(files.programs(), programs(trace)));
  }

  /** Records if a replay differs, and returns a line for the user. */
  private String compare(Fingerprint now, ProgramChecksums programs, RunFiles files)
      throws IOException {
    String own = String.format(Locale.ROOT, "hash %s of %,d system calls", now.hash(), now.calls());
    if (earlier == null) {
      return own;
    }
    if (!earlier.isComparable()) {
      return own + "; " + earlier.changedEmulation();
    }
    if (now.hash().equals(earlier.hash())) {
      return own + ", equal to the replayed run's";
    }
    if (stops() && now.difference().isEmpty()) {
      return own + ", like the replayed run until the stop";
    }
    String how =
        (now.difference().isEmpty() ? "" : ", first at " + now.difference())
            + ". "
            + earlier.cause(programs);
    var _ = append(files, Events.REPLAY_DIFFERS, "The replay differs from the earlier run" + how);
    return own + "; THE REPLAY DIFFERS" + how;
  }

  /** The description, or else the plugin. Its folder gets a fixed path. */
  private static Optional<Path> systemFile(RunSpec.Own own) {
    String file = own.file().isEmpty() ? own.plugin() : own.file();
    return Optional.of(file).filter(it -> !it.isEmpty()).map(Path::of);
  }

  /** The texts that may name files in the machine's {@code /tmp}, which guests do not share. */
  private static List<String> namedPaths(TestDefinition test) throws IOException {
    List<String> texts = new ArrayList<>(test.spec().settings().values());
    texts.addAll(List.of(System.getProperty("java.home"), System.getProperty("java.class.path")));
    for (Path source : systemFile(test.spec().own()).stream().toList()) {
      texts.add(source.toAbsolutePath().toString());
      texts.add(source.toRealPath().toString());
    }
    String file = test.spec().own().file();
    if (!file.isEmpty()) {
      texts.add(Files.readString(Path.of(file)));
    }
    RunSpec.Own own = test.spec().own();
    if (!own.server().isEmpty()) {
      texts.addAll(List.of(Path.of("").toAbsolutePath().toString(), own.server(), own.client()));
    }
    return texts;
  }
}
