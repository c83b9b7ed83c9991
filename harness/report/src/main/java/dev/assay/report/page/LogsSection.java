package dev.assay.report.page;

import dev.assay.report.logs.LogPack;
import dev.assay.report.text.Wording;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The merged logs, as the data with which {@code logs.js} fills their frame. */
public record LogsSection(LogPack pack) {
  private record Index(List<String> sources, List<Chunk> chunks) {}

  private record Chunk(long from, long to, Map<Integer, Integer> worst) {}

  boolean isEmpty() {
    return pack.chunks().isEmpty();
  }

  List<String> sources() {
    Comparator<String> order = Comparator.comparingInt(String::length);
    return pack.sources().stream().sorted(order.thenComparing(it -> it)).toList();
  }

  public void addData(Page page) {
    if (isEmpty()) {
      return;
    }
    List<LogPack.Chunk> all = pack.chunks();
    List<Chunk> chunks = all.stream().map(it -> new Chunk(it.from(), it.to(), it.worst())).toList();
    List<String> sources = pack.sources().stream().map(Wording::visible).toList();
    page.data("application/json", "log-index", Page.json(new Index(sources, chunks)));
    for (int at = 0; at < all.size(); at++) {
      page.data("text/plain", "log-chunk-" + at, all.get(at).data());
    }
  }
}
