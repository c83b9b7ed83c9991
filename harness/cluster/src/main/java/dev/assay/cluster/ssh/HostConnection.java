package dev.assay.cluster.ssh;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Libraries;
import dev.assay.cluster.packet.NetworkStack;
import dev.assay.cluster.packet.NodeGates;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent on one host. It serves all runs of this process, and exits with it. */
final class HostConnection {
  private static final Logger LOG = LoggerFactory.getLogger(HostConnection.class);
  private static final Duration COPY_LIMIT = Duration.ofMinutes(30);
  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final int CLOCK_READINGS = 5;

  /** {@code ssh} gives up on a silent server after this time at most. */
  private static final Duration SSH_SILENCE = Duration.ofSeconds(20);

  /** The jars that the agent needs. Class folders occur only in tests. */
  private static final Pattern NEEDED =
      Pattern.compile(
          "(assay-(cluster|core|checker|history)|jelf|jfuse|slf4j-api"
              + "|jackson-(annotations|\\w+-3))-?.*jar|classes");

  /** The shell outlives the agent, and cleans up if the agent could not. */
  private static final String SUPERVISE =
      "trap : HUP TERM; \"$@\" || \"$@\" " + AgentMain.CLEAN + " </dev/null >/dev/null 2>&1";

  final HostSurvey survey;
  final RpcChannel channel;
  final AgentCalls agent;
  final NetworkStack stack;
  final NodeGates gates;
  final long pid;
  final AgentCalls.Facts facts;

  /** The checksums of the agent's own bundles. */
  final Set<String> own = new TreeSet<>();

  private final Set<String> copied = ConcurrentHashMap.newKeySet();
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final Ssh ssh;
  private volatile Consumer<String> onLoss = _ -> {};

  /** Whether the agent has a node of this process that is not stopped yet. */
  private volatile boolean opened;

  /** The agent's files, and its command with their local paths. */
  record AgentFiles(Shipment shipment, List<String> words, String libraries) {
    static AgentFiles find() throws IOException, InterruptedException {
      List<String> words = JvmFlags.of("agent", "native", "quick", "collector", "sandboxed");
      words.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      words.add("-cp");
      words.add(
          Stream.of(System.getProperty("java.class.path").split(":"))
              .map(entry -> Path.of(entry).toAbsolutePath().normalize())
              .filter(entry -> NEEDED.matcher(String.valueOf(entry.getFileName())).matches())
              .map(Path::toString)
              .sorted()
              .collect(Collectors.joining(":")));
      Shipment shipment = new Shipment();
      shipment.addCommand(words, Path.of("/dev"));
      Map<String, Path> libraries = new TreeMap<>();
      Stream.concat(NodeDisk.LIBRARIES.stream(), Stream.of(NodeClocks.LIBRARY))
          .forEach(name -> Libraries.find(name).ifPresent(file -> libraries.put(name, file)));
      return new AgentFiles(shipment, words, shipment.add(new Bundle(libraries, Map.of())));
    }
  }

  /** Copies the agent if necessary, and starts it. */
  HostConnection(HostSurvey survey, AgentFiles files) throws IOException, InterruptedException {
    this.survey = survey;
    copied.addAll(survey.bundles());
    files.shipment().bundles().forEach(bundle -> own.add(bundle.checksum()));
    copy(files.shipment());
    this.ssh = survey.master().run(command(files));
    Process process = ssh.process();
    try {
      awaitGreeting();
      this.channel =
          new RpcChannel(process.getInputStream(), process.getOutputStream(), RpcChannel.SILENCE);
      this.agent = channel.remote(AgentCalls.class);
      this.stack = channel.remote(NetworkStack.class);
      this.gates = channel.remote(NodeGates.class);
      channel.start();
      this.pid = agent.pid();
      this.facts = agent.examine(survey.noRoot());
    } catch (IOException e) {
      String why = ssh.failure(ErrorText.message(e));
      ssh.close();
      throw host().problem("Assay's agent process did not start: " + why);
    }
    var _ = channel.closed().thenAccept(this::lost);
    var _ = survey.master().ssh.process().onExit().thenRun(() -> channel.close("ssh has exited"));
  }

  private void lost(String why) {
    onLoss.accept(why);
    ssh.close();
    survey.master().close();
  }

  /** How long ago both the agent and the tunnels were last known to work. */
  Duration silent() {
    boolean timedOut = survey.master().ssh.errors().contains("not responding");
    return timedOut && channel.silent().compareTo(SSH_SILENCE) < 0 ? SSH_SILENCE : channel.silent();
  }

  /** Test servers usually lack authentication, so only the user may open one to the network. */
  void requireClosedPorts() throws EnvironmentException {
    if (!facts.unfiltered().isEmpty() && !"1".equals(System.getenv("ASSAY_OPEN_PORTS"))) {
      throw host()
          .problem(
              ("any machine could connect to the node, because Assay cannot set a packet filter"
                      + " (%s); if a firewall protects the host, set ASSAY_OPEN_PORTS=1")
                  .formatted(facts.unfiltered()));
    }
  }

  /** Passes a warning about this host to the user, unless it is empty or an earlier run has. */
  void warn(String warning, Consumer<String> user) {
    if (!warning.isEmpty() && warned.add(warning)) {
      user.accept("warning: host " + host().name() + ": " + warning);
    }
  }

  /** Replaces the listener that gets the reason when the connection is lost. */
  void onLoss(Consumer<String> listener) {
    onLoss = listener;
  }

  /** Another server on a node's port would be tested, and written to, in its place. */
  void requireFree(NodePlan plan) throws IOException {
    int port = agent.taken(survey.address(), plan);
    if (port != 0) {
      throw host().problem("port " + port + " is in use: stop the program that listens there");
    }
  }

  /**
   * Checks that the copied programs can run on the host. Only those that start a node must, since a
   * description's other programs may be meant for its hooks.
   */
  void requireLoadable(Shipment shipment, Consumer<String> user)
      throws IOException, InterruptedException {
    for (Map.Entry<String, Boolean> each : shipment.programs().entrySet()) {
      Path program = files().resolve(each.getKey());
      String missing = agent.missing(program.toString());
      if (!missing.isEmpty()) {
        String why =
            "this machine's %s needs %s, which the host lacks: use a build that runs on both"
                .formatted(program.getFileName(), missing);
        if (each.getValue()) {
          throw host().problem(why);
        }
        warn(why, user);
      }
    }
  }

  void open(AgentCalls.Order order) throws IOException, InterruptedException {
    try {
      agent.open(order);
      opened = true;
    } catch (IOException e) {
      throw host().problem(ErrorText.message(e));
    }
  }

  /** Stops the node, if there is one. After a lost connection the agent does so by itself. */
  void stop(boolean kill) throws IOException, InterruptedException {
    if (opened && !channel.closed().isDone()) {
      opened = false;
      agent.stop(kill);
    }
  }

  Host host() {
    return survey.host();
  }

  /** The host's folder of bundles. */
  Path files() {
    return survey.directory().resolve(Agent.FILES);
  }

  private String command(AgentFiles files) {
    List<String> words = new ArrayList<>(files.words());
    words.replaceAll(files.shipment().rewriter(files(), Map.of()));
    words.add("-D" + Libraries.PROPERTY + "=" + files().resolve(files.libraries()));
    words.addAll(
        List.of(AgentMain.class.getName(), survey.directory().toString(), survey.address()));
    return "cd %s && exec %s env \"HOME=$HOME\" \"PATH=$PATH\" LC_ALL=C.UTF-8 sh -c %s sh %s"
        .formatted(
            survey.directory(),
            survey.sudo(),
            Ssh.quoted(SUPERVISE),
            words.stream().map(Ssh::quoted).collect(Collectors.joining(" ")));
  }

  private void awaitGreeting() throws IOException {
    CompletableFuture<Boolean> late = ssh.killAfter(START_LIMIT);
    if (ssh.readThrough(AgentMain.GREETING).isEmpty()) {
      throw new IOException("no ready message arrived from it over SSH");
    }
    late.complete(false);
  }

  /** Copies the bundles that the host lacks. */
  void copy(Shipment shipment) throws IOException, InterruptedException {
    for (Bundle bundle : shipment.bundles()) {
      if (!copied.contains(bundle.checksum())) {
        copy(bundle);
        copied.add(bundle.checksum());
      }
    }
  }

  private void copy(Bundle bundle) throws IOException, InterruptedException {
    String script =
        """
        umask 077; mkdir -p %1$s && cd %1$s || exit; t=%2$s.$$; \
        mkdir $t && tar xf - -C $t && test -f $t/%3$s && { test -d %2$s || mv $t %2$s; }; \
        rm -rf $t; test -d %2$s\
        """
            .formatted(files(), bundle.checksum(), Bundle.COMPLETE);
    try (Ssh tar = survey.master().run(script)) {
      CompletableFuture<Boolean> late = tar.killAfter(COPY_LIMIT);
      String why = "tar failed";
      try {
        bundle.write(tar.process().getOutputStream());
      } catch (IOException e) {
        LOG.debug("the copy to {} failed", host().name(), e);
        why = ErrorText.of(e);
      }
      boolean done = tar.process().waitFor(COPY_LIMIT) && tar.process().exitValue() == 0;
      late.complete(false);
      if (!done) {
        throw host().problem("cannot copy files to " + files() + ": " + tar.failure(why));
      }
    }
  }

  /** How many milliseconds the host's clock is ahead, from the fastest of several round trips. */
  long clockOffset() throws IOException {
    long fastest = Long.MAX_VALUE;
    long offset = 0;
    for (int reading = 0; reading < CLOCK_READINGS; reading++) {
      long before = MonotonicClock.wallMillis();
      long there = agent.wallMillis();
      long took = MonotonicClock.wallMillis() - before;
      if (took < fastest) {
        fastest = took;
        offset = there - before - took / 2;
      }
    }
    return offset;
  }
}
