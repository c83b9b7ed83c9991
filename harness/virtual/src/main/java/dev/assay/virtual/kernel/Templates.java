package dev.assay.virtual.kernel;

import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.virtual.linux.Template;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stopped copies of client programs and hooks that {@link TemplatePoint} has asked for. Forking
 * one replaces a start, which takes an interpreter longer than a hundred operations.
 */
final class Templates implements AutoCloseable {
  private static final int MOST_TEMPLATES = 40;
  private static final int MOST_SIGNATURES = 1_000;

  private final Map<Command, Kept> kept = new LinkedHashMap<>();
  private final Map<List<String>, Integer> starts = new HashMap<>();

  private final Map<List<String>, TemplatePoint.Point> points = new HashMap<>();

  /** {@code mayDraw} is that of the original {@link GuestProcess}. */
  record Kept(Template template, List<String> signature, boolean mayDraw) {}

  /**
   * Notes where a start could have been copied. The variables, which name a node, hardly matter.
   */
  void learn(Command command, TemplatePoint.Point point, List<String> signature) {
    if (starts.size() < MOST_SIGNATURES) {
      points.merge(command.words(), point, (old, now) -> old.program() > now.program() ? old : now);
      starts.merge(signature, 1, Integer::sum);
    }
  }

  boolean wants(Command command, TemplatePoint.Point point) {
    return point.equals(points.get(command.words()))
        && starts.size() < MOST_SIGNATURES
        && (kept.size() < MOST_TEMPLATES || kept.containsKey(command));
  }

  /** Copies the caller, in place of an earlier copy of its command. */
  void keep(Command command, List<String> signature, Call call) {
    starts.merge(signature, 1, Integer::sum);
    Kept old = kept.put(command, new Kept(call.copyProcess(), signature, call.process.mayDraw));
    if (old != null) {
      old.template.close();
    }
  }

  /** A copy counts once two starts have agreed, which shows that no wrapper made it unique. */
  Optional<Kept> find(Command command) {
    return Optional.ofNullable(kept.get(command))
        .filter(it -> starts.getOrDefault(it.signature, 0) > 1);
  }

  @Override
  public void close() {
    kept.values().forEach(each -> each.template.close());
    kept.clear();
  }
}
