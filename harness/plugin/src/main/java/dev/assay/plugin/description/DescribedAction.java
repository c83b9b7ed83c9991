package dev.assay.plugin.description;

import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.history.fault.ActionNames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An entry of a description's {@code actions}: one command, aimed at a node. */
record DescribedAction(String name, boolean onLeader, Hook hook) {
  private static final int MOST = 16;
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(10);

  /** {@code node} has the placeholders of a node. */
  static List<DescribedAction> all(YamlValue actions, Map<String, String> node) {
    Map<String, YamlValue> entries =
        actions.map(ActionNames.FORM, ActionNames.FORM_TEXT, entry -> entry);
    actions.require(entries.size() <= MOST, "at most " + MOST + " actions are allowed");
    Set<String> known = values(node, node, 0).keySet();
    return entries.entrySet().stream()
        .map(each -> of(each.getKey(), each.getValue(), known))
        .toList();
  }

  private static DescribedAction of(String name, YamlValue entry, Set<String> known) {
    String kind = ActionNames.kind(name);
    if (!entry.isMapping()) {
      return new DescribedAction(
          name, false, new Hook(kind, Template.script(entry, known), USUAL_TIMEOUT));
    }
    YamlValue limit = entry.withKeys("run timeout node").get("timeout");
    Duration timeout = limit.optional(YamlValue::time).orElse(USUAL_TIMEOUT);
    limit.require(
        timeout.compareTo(MaintenanceAction.LONGEST_TIMEOUT) <= 0,
        "must be at most " + MaintenanceAction.LONGEST_TIMEOUT.toSeconds() + "s");
    String node =
        entry
            .get("node")
            .optional(value -> value.oneOf("node", List.of("any", "leader")))
            .orElse("any");
    return new DescribedAction(
        name,
        node.equals("leader"),
        new Hook(kind, Template.script(entry.get("run"), known), timeout));
  }

  private static Map<String, String> values(
      Map<String, String> node, Map<String, String> other, long choice) {
    Map<String, String> values = Placeholders.withMember(node, other);
    values.put(ActionNames.CHOICE, Long.toString(choice));
    return values;
  }

  /** The exit status 0 is its proof. */
  MaintenanceAction runBy(NodeHooks hooks) {
    return new MaintenanceAction(
        name,
        onLeader,
        hook.timeout(),
        request -> {
          NodePlan node = request.node().plan().orElseThrow();
          Map<String, String> other = hooks.values(request.other().plan().orElseThrow());
          Hook.Result result =
              hooks.call(hook, node, values(hooks.values(node), other, request.choice()));
          if (result.status() != 0) {
            throw new IOException("its command " + result.outcome());
          }
          return "its command " + result.outcome();
        });
  }
}
