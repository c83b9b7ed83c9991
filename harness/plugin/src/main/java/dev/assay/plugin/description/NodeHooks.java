package dev.assay.plugin.description;

import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Calls the hooks for the nodes of one run, and writes {@code hooks.log}. Thread-safe. */
final class NodeHooks implements Membership, Abilities.Outage, Abilities.UpgradeSteps {
  private static final int MOST_LINES = 10_000;

  final InitSecret secret = new InitSecret();

  private final Description description;
  private final Set<String> joined = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> lastStatus = new HashMap<>();
  private int lines;

  NodeHooks(Description description) {
    this.description = description;
  }

  boolean has(String hook) {
    return description.hooks.containsKey(hook);
  }

  Hook hook(String name) {
    return Objects.requireNonNull(description.hooks.get(name));
  }

  Map<String, String> values(NodePlan node) {
    return description.placeholders.of(node, joined.contains(node.name()));
  }

  Hook.Result call(String name, NodePlan node) throws IOException, InterruptedException {
    return call(name, node, hook(name).timeout());
  }

  Hook.Result call(String name, NodePlan node, Duration limit)
      throws IOException, InterruptedException {
    return call(hook(name), node, values(node), limit);
  }

  /** Calls a hook that has further placeholders. */
  Hook.Result call(Hook hook, NodePlan node, Map<String, String> values)
      throws IOException, InterruptedException {
    return call(hook, node, values, hook.timeout());
  }

  private Hook.Result call(Hook hook, NodePlan node, Map<String, String> values, Duration limit)
      throws IOException, InterruptedException {
    String given = description.hasSecret() ? secret.text() : null;
    return logged(node, hook.run(values, limit, given));
  }

  private synchronized Hook.Result logged(NodePlan node, Hook.Result result) throws IOException {
    Integer before = lastStatus.put(node.name() + " " + result.hook().name(), result.status());
    boolean rare = result.hook().name().equals("outage");
    if ((rare || !Objects.equals(before, result.status())) && lines < MOST_LINES) {
      lines++;
      Files.writeString(
          node.folder().resolveSibling("").resolveSibling(DescribedSystem.HOOKS_LOG),
          node.name() + ": " + result.text() + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
    return result;
  }

  /** Returns the output of a call that must succeed. */
  static String succeeded(NodePlan node, Hook.Result result) throws IOException {
    if (result.status() != 0) {
      throw new IOException(node.name() + ": " + result.text());
    }
    return result.output();
  }

  @Override
  public List<String> members(NodePlan asked) throws IOException, InterruptedException {
    Hook.Result result = call("members", asked);
    String output = succeeded(asked, result);
    List<String> members =
        asked.hosts().entrySet().stream()
            .filter(node -> mentions(output, node.getKey()) || mentions(output, node.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (members.isEmpty()) {
      throw new IOException(
          "%s: hook members printed no node's name or host on stdout, and %s"
              .formatted(asked.name(), result.outcome()));
    }
    return members;
  }

  boolean hasUpgradeSteps() {
    return Stream.of(Description.UPGRADE_HOOKS.split(" ")).anyMatch(this::has);
  }

  @Override
  public void take(String step, NodePlan node, int remaining)
      throws IOException, InterruptedException {
    if (has(step)) {
      Map<String, String> values = values(node);
      values.put(Parameters.REMAINING, Integer.toString(remaining));
      var _ = succeeded(node, call(hook(step), node, values));
    }
  }

  @Override
  public void prepareRestart(NodePlan first) throws IOException, InterruptedException {
    var _ = succeeded(first, call("outage", first));
  }

  private static boolean mentions(String output, String word) {
    return Pattern.compile("\\b" + Pattern.quote(word) + "\\b").matcher(output).find();
  }

  @Override
  public void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    // A wrong list must not pass for a removal, so the hook is called whatever the list says.
    change(hook("leave"), member, asked);
  }

  @Override
  public void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    prepareJoin(member);
    change(hook("join"), member, asked);
  }

  @Override
  public boolean joinsAfterStart() {
    return description.joinsAfterStart();
  }

  @Override
  public void prepareJoin(NodePlan member) {
    joined.add(member.name());
  }

  private void change(Hook hook, NodePlan member, NodePlan asked)
      throws IOException, InterruptedException {
    Map<String, String> values = Placeholders.withMember(values(asked), values(member));
    var _ = succeeded(asked, call(hook, asked, values));
  }
}
