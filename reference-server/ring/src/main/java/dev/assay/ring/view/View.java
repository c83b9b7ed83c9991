package dev.assay.ring.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which ensembles there are, and by that who owns which path. The first ensemble keeps the view; it
 * also owns {@code /} and ZooKeeper's own nodes.
 */
public final class View {
  /** So that four ensembles own within 10 % of the same. */
  public static final int VIRTUAL_NODES = 1024;

  /** With a single one there would be no arc between two. */
  private static final int FEWEST_VIRTUAL_NODES = 2;

  private static final int MOST_VIRTUAL_NODES = 1 << 20;
  private static final String SYSTEM = "zookeeper";

  private final long version;
  private final int virtualNodes;
  private final List<Ensemble> ensembles;
  private final @Nullable Change change;
  private final Ring ring;

  /** That of the next view, while something moves; else the same. */
  private final Ring next;

  /**
   * Checks and places the ensembles; throws {@link IllegalArgumentException} for what cannot be.
   *
   * @param version from 1 on; whenever requests are to go elsewhere, or wait, there is the next one
   * @param virtualNodes how many an ensemble of weight 1 has
   * @param ensembles in the order in which they joined, which only decides which is the first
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
      throw new IllegalArgumentException("a view has a version from 1 on, not " + version);
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException("a ring needs an ensemble");
    }
    long points = all.stream().mapToLong(each -> (long) virtualNodes * each.weight()).sum();
    if (virtualNodes < FEWEST_VIRTUAL_NODES || points > MOST_VIRTUAL_NODES) {
      throw new IllegalArgumentException(
          "%d virtual nodes for each weight: %d are the fewest, and %d the most in all"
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

  /** Those that own something, in the order in which they joined. */
  public List<Ensemble> ensembles() {
    return ensembles;
  }

  /** The one that keeps the view. */
  public Ensemble first() {
    return ensembles.getFirst();
  }

  /** What is not finished yet. */
  public Optional<Change> change() {
    return Optional.ofNullable(change);
  }

  /** Whether an ensemble of that name owns something, or will soon. */
  public boolean knows(String name) {
    return ensemble(name).isPresent()
        || (change != null
            && change.phase() == Change.Phase.JOINING
            && change.ensemble().name().equals(name));
  }

  /** All that must follow this view: with the one that comes, or has gone and must forget. */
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

  /** Who answers for a path; what is no path belongs to the first ensemble, which refuses it. */
  public Ensemble owner(String path) {
    return owner(ring, path);
  }

  /** Who answers for it when the change under way is done. */
  public Ensemble nextOwner(String path) {
    return owner(next, path);
  }

  /** Whether its owner changes now: it is read, but not written. */
  public boolean moves(String path) {
    return next != ring && !nextOwner(path).equals(owner(path));
  }

  private Ensemble owner(Ring on, String path) {
    String key = key(path);
    return key.isEmpty() ? first() : on.owner(key);
  }

  /** The name that decides who owns a path; empty for what the first ensemble always owns. */
  public static String key(String path) {
    if (!path.startsWith("/")) {
      return "";
    }
    int end = path.indexOf('/', 1);
    String key = path.substring(1, end < 0 ? path.length() : end);
    return key.equals(SYSTEM) ? "" : key;
  }

  /** Which part of the ring each ensemble owns, by name. */
  public SortedMap<String, Double> shares() {
    SortedMap<String, Double> shares = new TreeMap<>();
    Ring.compared(ring, ring).forEach(each -> shares.put(each.from(), each.share()));
    return shares;
  }

  /** The next view, in which one more ensemble is there. */
  public View joined(Ensemble added) {
    return new View(version + 1, virtualNodes, after(new Change(Change.Phase.JOINING, added)));
  }

  /** The next view, in which one is missing. The first one stays: it keeps the view. */
  public View left(String name) {
    return new View(
        version + 1, virtualNodes, after(new Change(Change.Phase.LEAVING, leaver(name))));
  }

  private Ensemble leaver(String name) {
    if (first().name().equals(name)) {
      throw new IllegalArgumentException(name + " is the first ensemble, which keeps the view");
    }
    return ensemble(name)
        .orElseThrow(() -> new IllegalArgumentException("the ring has no ensemble " + name));
  }

  /** The next view, in which an ensemble gets what it will own. */
  public View joining(Ensemble added) {
    return changing(new Change(Change.Phase.JOINING, added));
  }

  /** The next view, in which others get what an ensemble owns. */
  public View leaving(String name) {
    return changing(new Change(Change.Phase.LEAVING, leaver(name)));
  }

  private View changing(Change begun) {
    if (change != null) {
      throw new IllegalArgumentException(
          "%s is still %s: finish that first"
              .formatted(change.ensemble().name(), change.phase().word()));
    }
    return new View(version + 1, virtualNodes, ensembles, begun);
  }

  /** The next view with the same change under way: what was begun by this one is void. */
  public View again() {
    return new View(version + 1, virtualNodes, ensembles, change);
  }

  /** The next view, in which the new owners answer. */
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

  /** The same view, and all is forgotten that others own. */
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

  /** As it is stored; {@link ViewText#read} reads it. */
  @Override
  public String toString() {
    return ViewText.write(this);
  }
}
