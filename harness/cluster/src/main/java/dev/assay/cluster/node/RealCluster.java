package dev.assay.cluster.node;

import dev.assay.checker.history.Events;
import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.assertion.AssertionPoller;
import dev.assay.cluster.bounds.BoundsWatch;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.fault.FaultDispatcher;
import dev.assay.cluster.fault.MaintenanceActions;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Traffic;
import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A cluster of real servers that clients reach over the network. */
public abstract class RealCluster implements Cluster {

  private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);

  /** A subclass adds its fault families in its constructor, and closes the dispatcher. */
  protected final FaultDispatcher dispatcher = new FaultDispatcher(List.of());

  private final @Nullable LinkProxy proxy;
  private volatile Consumer<NodeEvent> listener = _ -> {};
  private volatile @Nullable BoundsWatch bounds;
  private volatile @Nullable AssertionPoller poller;
  private @Nullable MaintenanceActions maintenance;
  private volatile @Nullable ClientFaults clients;

  /** Without a proxy, a subclass must override {@link #address}. */
  protected RealCluster(ServerDefinition server, @Nullable LinkProxy proxy) {
    this.proxy = proxy;
    if (proxy != null && server.ability(Abilities.Heartbeats.class).isEmpty()) {
      proxy.dropPacketsInCuts();
    }
  }

  /** Lets the cluster perform the main group's maintenance actions on these members. */
  protected final void offer(
      List<MaintenanceAction> actions, Function<String, MaintenanceAction.Member> members) {
    maintenance = new MaintenanceActions(actions, members, this::runs);
    dispatcher.add(List.of(maintenance));
  }

  /** Lets faults hit resident clients; {@link #close} must call {@link #releaseClients}. */
  protected final void hostClients(ClientFaults.Hosting hosting) {
    ClientFaults faults = new ClientFaults(hosting, Optional.ofNullable(proxy));
    dispatcher.add(List.of(faults));
    clients = faults;
  }

  protected final void releaseClients() {
    Optional.ofNullable(clients).ifPresent(ClientFaults::close);
  }

  @Override
  public ClientSite site(int client) {
    ClientFaults faults = clients;
    return faults == null ? ClientSite.PLAIN : faults.site(client);
  }

  @Override
  public final boolean needsLeader(String action) {
    return maintenance != null
        && maintenance.named(action).filter(MaintenanceAction::onLeader).isPresent();
  }

  /** Prepares a status query; throws {@code IllegalArgumentException} for an unknown node. */
  protected abstract Supplier<NodeStatus> question(String node);

  /** The nodes of all groups, for the watch over their bounds. */
  protected abstract List<WatchedNode> watched();

  /** Also starts to watch the bounds; {@link #close} must call {@link #stopWatching}. */
  @Override
  public final void listen(Consumer<NodeEvent> events) {
    listener = events;
    stopWatching();
    List<WatchedNode> watched = watched();
    bounds = watched.isEmpty() ? null : BoundsWatch.start(watched, events);
    List<AssertionFile> files = assertionFiles();
    // Virtual time watches no node, and reads at each write.
    poller = watched.isEmpty() || files.isEmpty() ? null : new AssertionPoller(files);
  }

  /** The nodes' files of assertions that are on this machine. */
  protected List<AssertionFile> assertionFiles() {
    return List.of();
  }

  @Override
  public void finishAssertions() {
    assertionFiles().forEach(AssertionFile::finish);
  }

  /** Passes a node event to the listener. An exit that a bound has caused follows the overrun. */
  protected void tell(NodeEvent event) {
    BoundsWatch watch = bounds;
    var _ = exceededBound();
    boolean ofBound =
        watch != null && event.kind().equals(Events.DIED) && watch.hasCondemned(event.node());
    if (watch != null) {
      watch.wakeUp();
    }
    listener.accept(
        ofBound
            ? new NodeEvent(event.node(), Events.DIED, true, event.detail(), event.exit())
            : event);
  }

  /** Whether a bound was exceeded, which includes those that the kernel enforces. */
  protected final boolean exceededBound() {
    BoundsWatch watch = bounds;
    return watch != null && watch.checkCeilings();
  }

  protected final void stopWatching() {
    Optional.ofNullable(poller).ifPresent(AssertionPoller::close);
    Optional.ofNullable(bounds).ifPresent(BoundsWatch::close);
  }

  /** The {@code host:port} at which clients reach a node through the fault proxy. */
  public String address(String node) {
    return "127.0.0.1:" + proxy().clientPort(node);
  }

  protected final LinkProxy proxy() {
    return Objects.requireNonNull(proxy);
  }

  @Override
  public final void status(String node, Consumer<NodeStatus> done) {
    Supplier<NodeStatus> question = question(node);
    CompletableFuture<NodeStatus> answer = new CompletableFuture<>();
    dispatcher.execute(
        () -> answer.complete(question.get()),
        () -> answer.complete(unreachable(FaultDispatcher.CLOSED)));
    var _ =
        Machine.current()
            .completeAfter(STATUS_LIMIT, answer, unreachable("no answer"))
            .thenAccept(done);
  }

  private static NodeStatus unreachable(String why) {
    return new NodeStatus(false, "", -1, why);
  }

  /** Makes {@link #close} kill the nodes instead of stopping them gracefully. */
  public void skipShutdown() {}

  public final Set<ActionKind> supportedActions() {
    return dispatcher.kinds();
  }

  @Override
  public final void inject(FaultAction action, Consumer<Evidence> done) {
    beforeInjection(action);
    dispatcher.inject(action, done);
  }

  /** Must not block. */
  protected void beforeInjection(FaultAction action) {}

  @Override
  public final void heal(FaultAction action, Consumer<Evidence> done) {
    dispatcher.heal(action, done);
  }

  @Override
  public final Optional<Traffic> traffic() {
    return dispatcher.traffic();
  }
}
