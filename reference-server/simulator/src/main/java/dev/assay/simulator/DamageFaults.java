package dev.assay.simulator;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code bit-flip} and {@code truncate}: stops the node, {@linkplain Damage damages} durable data
 * and restarts it; it must refuse to serve. Healing restores the data and boots the node.
 */
final class DamageFaults extends WorldFaults {
  static final List<ActionKind> KINDS = List.of(ActionKind.BIT_FLIP, ActionKind.TRUNCATE);
  private final DownNodes down;
  private final TreeMap<Integer, TreeMap<String, Done>> damages = new TreeMap<>();

  /** A damage, and whether it was present when the node started. */
  private record Done(Damage damage, boolean there) {}

  DamageFaults(Ensemble ensemble, DownNodes down) {
    super(ensemble);
    this.down = down;
  }

  @Override
  public void inject(FaultAction action, Consumer<Evidence> done) {
    TreeMap<String, Done> own = damages.computeIfAbsent(action.id(), _ -> new TreeMap<>());
    for (String node : action.nodes()) {
      if (!own.containsKey(node)) {
        damage(action, node, own);
      }
    }
    lookAtEach(
        action,
        own.isEmpty() ? _ -> done.accept(skipped(action)) : done,
        (node, findings) -> inEffect(node, own.get(node), findings));
  }

  private static Evidence skipped(FaultAction action) {
    String needed =
        action.kind() == ActionKind.TRUNCATE
            ? "log segment other than the newest, which is never truncated"
            : "log data that precedes a later synced write";
    return Evidence.skipped(
        "on %s there is no snapshot, and no %s"
            .formatted(String.join(", ", action.nodes()), needed));
  }

  private void damage(FaultAction action, String node, Map<String, Done> own) {
    Damage damage = damage(action, node(node).simDisk());
    if (damage != null) {
      // A server with a bug may wipe its disk as soon as it starts.
      own.put(node, new Done(damage, damage.there()));
      boolean startable = down.free(node);
      down.end(node, action.id(), false);
      if (startable) {
        down.boot(node);
      }
    }
  }

  private static @Nullable Damage damage(FaultAction action, SimDisk disk) {
    long file = action.figure("file");
    long millionths = action.figure("millionths");
    return action.kind() == ActionKind.TRUNCATE
        ? Damage.cut(disk, file, millionths)
        : Damage.flip(disk, file, millionths, (int) action.figure("bit"));
  }

  private void inEffect(String node, @Nullable Done done, Findings findings) {
    if (done == null) {
      findings.expect(false, node + " has a file that is suitable for this damage");
    } else {
      findings.expect(done.there(), "on %s, %s".formatted(node, done.damage().what()));
      findings.mention(
          node + (down.down(node) ? " is down" : " is running") + " with the damaged file");
    }
  }

  @Override
  public void heal(FaultAction action, Consumer<Evidence> done) {
    TreeMap<String, Done> own = damages.getOrDefault(action.id(), new TreeMap<>());
    damages.remove(action.id());
    own.forEach((node, each) -> {
      each.damage().undo();
      down.release(node, action.id());
    });
    look(
        done,
        findings ->
            own.forEach((node, each) -> {
              Damage damage = each.damage();
              findings.expect(!damage.there(), "damage undone on " + node + ": " + damage.what());
              down.expectReleased(node, action.id(), findings);
            }));
  }
}
