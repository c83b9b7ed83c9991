package dev.assay.ring.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A versioned list of ensembles, which determines the owner of each path. The first ensemble stores
 * the view, and also owns {@code /} and ZooKeeper's own nodes.
 */
public final class View {
  /** Enough for the shares of four ensembles to be within 10 % of even. */
  public static final int VIRTUAL_NODES = 1024;

  /** A single point would form no arc. */
  private static final int FEWEST_VIRTUAL_NODES = 2;

  private static final int MOST_VIRTUAL_NODES = 1 << 20;
  private static final String SYSTEM = "zookeeper";

  private final long version;
  private final int virtualNodes;
  private final List<Ensemble> ensembles;
  private final @Nullable Change change;
  private final Ring ring;

  /** The next view's ring during a move; otherwise the same ring. */
  private final Ring next;

  /**
   * Builds the ring; throws {@link IllegalArgumentException} for an invalid view. Versions start at
   * 1 and increase whenever requests must be rerouted or wait. {@code virtualNodes} is per unit of
   * weight. {@code ensembles} are in join order, which only determines the first.
   */
  public View(long version, int virtualNodes, List<Ensemble> ensembles) {
    this(version, virtualNodes, ensembles, null);
  }

  View(long version, int virtualNodes, List<Ensemble> ensembles, @Nullable Change change) {
    this.version = version;
    this.virtualNodes = virtualNodes;
    this.ensembles = List.copyOf(ensembles);
    this.change = change;
    check(this.ensembles);
    ring = new Ring(virtualNodes, this.ensembles);
    if (change == null || !change.phase().moves()) {
      next = ring;
    } else {
      List<Ensemble> then = after(change);
      check(then);
      next = new Ring(virtualNodes, then);
    }
  }

  private void check(List<Ensemble> all) {
    if (version < 1) {
      throw new IllegalArgumentException("a view's version must be at least 1, not " + version);
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException("a ring needs at least one ensemble");
    }
    long points = all.stream().mapToLong(each -> (long) virtualNodes * each.weight()).sum();
    if (virtualNodes < FEWEST_VIRTUAL_NODES || points > MOST_VIRTUAL_NODES) {
      throw new IllegalArgumentException(
          ("the number of virtual nodes is %d, but must be at least %d; multiplied by the"
                  + " ensembles' total weight, it must be at most %d")
              .formatted(virtualNodes, FEWEST_VIRTUAL_NODES, MOST_VIRTUAL_NODES));
    }
    for (Ensemble each : all) {
      if (all.stream().filter(other -> other.name().equals(each.name())).count() > 1) {
        throw new IllegalArgumentException("two ensembles have the name " + each.name());
      }
    }
  }

  public long version() {
    return version;
  }

  public int virtualNodes() {
    return virtualNodes;
  }

  /** The ensembles that own keys, in join order. */
  public List<Ensemble> ensembles() {
    return ensembles;
  }

  /** The ensemble that stores the view. */
  public Ensemble first() {
    return ensembles.getFirst();
  }

  /** The change in progress. */
  public Optional<Change> change() {
    return Optional.ofNullable(change);
  }

  /** Whether the named ensemble owns keys or is joining. */
  public boolean knows(String name) {
    return ensemble(name).isPresent()
        || (change != null
            && change.phase() == Change.Phase.JOINING
            && change.ensemble().name().equals(name));
  }

  /** The ensembles that must follow this view, including one that is joining or has just left. */
  public List<Ensemble> participants() {
    List<Ensemble> all = new ArrayList<>(ensembles);
    if (change != null && ensemble(change.ensemble().name()).isEmpty()) {
      all.add(change.ensemble());
    }
    return all;
  }

  Ring ring() {
    return ring;
  }

  public Optional<Ensemble> ensemble(String name) {
    return ensembles.stream().filter(each -> each.name().equals(name)).findAny();
  }

  /** A path's owner; a malformed path goes to the first ensemble, which rejects it. */
  public Ensemble owner(String path) {
    return owner(ring, path);
  }

  /** A path's owner once the change in progress is done. */
  public Ensemble nextOwner(String path) {
    return owner(next, path);
  }

  /** Whether the path is changing owner, and so is read-only. */
  public boolean moves(String path) {
    return next != ring && !nextOwner(path).equals(owner(path));
  }

  private Ensemble owner(Ring on, String path) {
    String key = key(path);
    return key.isEmpty() ? first() : on.owner(key);
  }

  /** The component that decides a path's owner; empty if the first ensemble always owns it. */
  public static String key(String path) {
    if (!path.startsWith("/")) {
      return "";
    }
    int end = path.indexOf('/', 1);
    String key = path.substring(1, end < 0 ? path.length() : end);
    return key.equals(SYSTEM) ? "" : key;
  }

  /** Each ensemble's share of the ring, by name. */
  public SortedMap<String, Double> shares() {
    SortedMap<String, Double> shares = new TreeMap<>();
    Ring.compared(ring, ring).forEach(each -> shares.put(each.from(), each.share()));
    return shares;
  }

  /** The next view, with one more ensemble. */
  public View joined(Ensemble added) {
    return new View(version + 1, virtualNodes, after(new Change(Change.Phase.JOINING, added)));
  }

  /** The next view, without an ensemble. The first cannot leave: it stores the view. */
  public View left(String name) {
    return new View(
        version + 1, virtualNodes, after(new Change(Change.Phase.LEAVING, leaver(name))));
  }

  private Ensemble leaver(String name) {
    if (first().name().equals(name)) {
      throw new IllegalArgumentException(
          name + " cannot leave, because as the first ensemble it stores the ring's configuration");
    }
    return ensemble(name)
        .orElseThrow(() -> new IllegalArgumentException("the ring has no ensemble " + name));
  }

  /** The next view, which starts a join. */
  public View joining(Ensemble added) {
    return changing(new Change(Change.Phase.JOINING, added));
  }

  /** The next view, which starts a leave. */
  public View leaving(String name) {
    return changing(new Change(Change.Phase.LEAVING, leaver(name)));
  }

  private View changing(Change begun) {
    if (change != null) {
      throw new IllegalArgumentException(
          "the join or leave of ensemble %s is unfinished (phase '%s'): run 'ring resume' first"
              .formatted(change.ensemble().name(), change.phase().word()));
    }
    return new View(version + 1, virtualNodes, ensembles, begun);
  }

  /** The next view with the same change in progress, which fences off the previous attempt. */
  public View again() {
    return new View(version + 1, virtualNodes, ensembles, change);
  }

  /** The next view, in which the new owners serve the keys. */
  public View moved() {
    Change moving = change().orElseThrow();
    Change done = new Change(moving.phase().done(), moving.ensemble());
    return new View(version + 1, virtualNodes, after(moving), done);
  }

  /**
   * The view after an abort: the same owners, which still have to delete copies as after a join. It
   * skips a version, so clients reconnect and no fence of an interrupted flip counts for it.
   */
  public View aborted() {
    Change cleanUp = new Change(Change.Phase.JOINED, ensembles.getLast());
    return new View(version + 2, virtualNodes, ensembles, cleanUp);
  }

  /** The same view after the old owners have deleted their copies. */
  public View finished() {
    return new View(version, virtualNodes, ensembles);
  }

  private List<Ensemble> after(Change moving) {
    List<Ensemble> all = new ArrayList<>(ensembles);
    if (moving.phase() == Change.Phase.JOINING) {
      all.add(moving.ensemble());
    } else {
      all.remove(moving.ensemble());
    }
    return all;
  }

  /** The stored form, which {@link ViewText#read} parses. */
  @Override
  public String toString() {
    return ViewText.write(this);
  }
}
