package dev.assay.tools.bench;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Collects a benchmark's output. */
final class Heard implements Figure.Listener {
  final List<String> lines = new ArrayList<>();
  private final Map<String, Figure> figures = new HashMap<>();

  @Override
  public void figure(Figure figure) {
    figures.put(figure.name(), figure);
  }

  @Override
  public void progress(String line) {
    lines.add(line);
  }

  double value(String name) {
    return Objects.requireNonNull(figures.get(name), name).value();
  }
}
