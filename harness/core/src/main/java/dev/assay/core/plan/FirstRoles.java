package dev.assay.core.plan;

import dev.assay.core.view.ClusterView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes that had the roles when a schedule's first fault began; followers are in name order,
 * the voters first.
 */
public final class FirstRoles {
  private final ClusterView view;

  /** For each group whose leader was found, its nodes by rank. */
  private final Map<String, List<String>> ranked = new TreeMap<>();

  public FirstRoles(ClusterView view) {
    this.view = view;
  }

  /** Looks for the leader of each of these groups, unless it was found before. */
  record Assigned(List<String> groups) implements Condition {
    @Override
    public void await(Scene scene, Runnable met) {
      Set<String> searching = new TreeSet<>(groups);
      searching.removeAll(scene.firstRoles().ranked.keySet());
      if (searching.isEmpty()) {
        met.run();
      }
      for (String group : List.copyOf(searching)) {
        scene
            .firstRoles()
            .assign(
                group,
                () -> {
                  searching.remove(group);
                  if (searching.isEmpty()) {
                    met.run();
                  }
                });
      }
    }
  }

  private void assign(String group, Runnable done) {
    view.findLeader(
        group,
        /* needed= */ true,
        leader -> {
          List<String> nodes = new ArrayList<>(view.groups().nodes(group));
          nodes.sort(Comparator.comparing(node -> !view.voters().contains(node)));
          if (nodes.remove(leader)) {
            nodes.addFirst(leader);
            ranked.putIfAbsent(group, nodes);
          }
          done.run();
        });
  }

  Optional<String> node(Role role) {
    return role.rank() < 0
        ? Optional.of(role.name()).filter(view.groups().all()::contains)
        : ranked.getOrDefault(role.group(), List.of()).stream().skip(role.rank()).findFirst();
  }

  /** Leaves out the roles that no node has. */
  List<String> nodes(List<Role> roles) {
    return roles.stream().flatMap(role -> node(role).stream()).distinct().toList();
  }
}
