package dev.assay.engine.backend;

import dev.assay.checker.history.Entry;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Seed;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.Topology;
import dev.assay.engine.Backend;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.Variation;
import dev.assay.engine.workload.PluginJar;
import dev.assay.nemesis.FaultKinds;
import dev.assay.virtual.cluster.Layout;
import dev.assay.virtual.cluster.Support;
import dev.assay.virtual.cluster.VirtualCluster;
import dev.assay.virtual.kernel.EventTrace;
import dev.assay.virtual.kernel.Fingerprint;
import dev.assay.virtual.linux.DescriptionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Unmodified servers on virtual time, in this process. A seed repeats a run exactly. */
final class VirtualBackend extends RealBackend {
  /** Operations per second without {@code --rate}. Each costs real time, but waiting does not. */
  static final double USUAL_RATE = 50;

  private final @Nullable Earlier earlier;
  private final Variation variation;

  /** The run that this one repeats. */
  private record Earlier(Map<String, String> hosted, byte[] trail) {}

  VirtualBackend() {
    this(null, Variation.NONE);
  }

  private VirtualBackend(@Nullable Earlier earlier, Variation variation) {
    super("virtual", "");
    this.variation = variation;
    this.earlier = earlier;
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return VirtualCluster.capabilities();
  }

  @Override
  public boolean supports(Feature feature) {
    // A check in the background would stop the clients at a different moment in each run.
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
                new NodeGroup(it.name(), hosted(it.server()), it.count(), it.settings(), it.side()))
            .toList();
    var system = new SystemDefinition(hosted(tested.server()), tested.clients(), others);
    return super.means(system, settings, own);
  }

  private static ServerDefinition hosted(ServerDefinition server) {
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
  public Variation variation() {
    return variation;
  }

  @Override
  public Backend with(Variation other) {
    return new VirtualBackend(earlier, other);
  }

  @Override
  public Backend replaying(RunDescription run, RunFiles files) throws IOException {
    byte[] trail = Files.exists(files.trail()) ? Files.readAllBytes(files.trail()) : new byte[0];
    return run.hosted().containsKey(RunDescription.HASH)
        ? new VirtualBackend(new Earlier(run.hosted(), trail), Variation.of(run.hosted()))
        : this;
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener) {
    throw new UnsupportedOperationException("a VirtualStage opens the cluster");
  }

  /** A replay takes the variables of the earlier run, whose {@code PATH} may have been another. */
  private Map<String, String> environment() {
    if (earlier == null) {
      return Layout.environment();
    }
    Map<String, String> all = new TreeMap<>();
    earlier.hosted.forEach((key, value) -> {
      if (key.startsWith(RunDescription.VARIABLE)) {
        all.put(key.substring(RunDescription.VARIABLE.length()), value);
      }
    });
    return all;
  }

  @Override
  Sequel recordHistory(Recording recording) throws IOException, InterruptedException {
    TestDefinition test = recording.test();
    UsageException.refuse(
        recording.listener().keep(), "nothing can reach a virtual cluster: omit --keep");
    Fingerprint fingerprint = new Fingerprint(earlier == null ? new byte[0] : earlier.trail);
    var setting =
        new VirtualCluster.Setting(
            recording.files().folder(),
            planned(test),
            new Seed(test.spec().seed()),
            StartDate.FIRST,
            environment(),
            namedPaths(test),
            systemFile(test.spec().own()),
            fingerprint);
    VirtualStage stage = VirtualStage.record(recording, setting, variation);
    Map<String, String> hosted = stage.executed().stored();
    setting
        .environment()
        .forEach((name, value) -> hosted.put(RunDescription.VARIABLE + name, value));
    hosted.put(RunDescription.HASH, fingerprint.hash());
    hosted.put(RunDescription.SYSTEM_CALLS, Long.toString(fingerprint.calls()));
    hosted.put(RunDescription.PLAN, test.faults().fixed() ? "fixed" : RunDescription.DRAWN);
    RunFiles files = recording.files();
    RunSpecJson.write(files.run(), RunSpecJson.read(files.run()).withHosted(hosted));
    OutputException.unlessWritten(
        files.trail(), () -> Files.write(files.trail(), fingerprint.trail()));
    recording.listener().notice(comparison(fingerprint));
    if (stops() && Files.notExists(files.stopped())) {
      recording.listener().notice("the run ended before the time of --stop-at");
    }
    return new Sequel() {
      @Override
      public void explain(List<Entry> evidence) {
        if (!evidence.isEmpty() || variation.branch() != null || stops()) {
          writeTrace(stage.trace(), test, files);
        }
      }
    };
  }

  private boolean stops() {
    return variation.stopNanos() != Variation.NEVER;
  }

  private static void writeTrace(EventTrace trace, TestDefinition test, RunFiles files) {
    UnaryOperator<String> mask = test.secretsMask();
    TracedEvent.write(
        trace.events().stream().map(each -> each.withBytes(mask.apply(each.bytes()))).toList(),
        files.events());
    List<String> programs = trace.programs().stream().map(DescriptionFolder::relative).toList();
    OutputException.unlessWritten(files.programs(), () -> Files.write(files.programs(), programs));
  }

  private String comparison(Fingerprint now) {
    String own = String.format(Locale.ROOT, "hash %s of %,d system calls", now.hash(), now.calls());
    if (earlier == null) {
      return own;
    }
    if (now.hash().equals(earlier.hosted.get(RunDescription.HASH))) {
      return own + ", equal to the replayed run's";
    }
    if (stops() && now.difference().isEmpty()) {
      return own + ", like the replayed run until the stop";
    }
    return "%s; THE REPLAY DIFFERS%s; a replay needs the same programs (docs/virtual-time.md)"
        .formatted(own, now.difference().isEmpty() ? "" : ", first at " + now.difference());
  }

  /** The description or the plugin that defines the system. Its folder gets a fixed path. */
  private static Optional<Path> systemFile(RunSpec.Own own) {
    String file =
        own.file().isEmpty() && PluginJar.hasSystem(own.plugin()) ? own.plugin() : own.file();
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
    return texts;
  }
}
