package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes JSON: Assay's lines, or the array that elle-cli reads. */
final class JsonHistoryWriter implements EntrySink {
  private final OutputStream out;
  private final boolean elle;
  private final boolean independent;
  private final JepsenLines lines = new JepsenLines();
  private boolean begun;

  /** With {@code independent}, a client's value is written as a key-value pair. */
  JsonHistoryWriter(OutputStream out, boolean elle, boolean independent) {
    this.out = new BufferedOutputStream(out, 1 << 16);
    this.elle = elle;
    this.independent = independent;
  }

  @Override
  public void write(Entry entry) throws IOException {
    if (elle) {
      text((begun ? ",\n" : "[") + EntryJson.valueText(foreign(entry)));
      begun = true;
    } else {
      text(EntryJson.toLine(entry) + "\n");
    }
  }

  /** The entry's fields for elle-cli; Assay's own get the prefix {@code assay/}. */
  private Map<String, Object> foreign(Entry entry) {
    JepsenLines.Adapted adapted = lines.adapt(entry);
    Map<String, Object> fields = new LinkedHashMap<>();
    EntryJson.toMap(entry.withValue(adapted.value()))
        .forEach((name, value) ->
            fields.put(
                switch (name) {
                  case "op", "session", "hint", "answered", "answeredBy" -> "assay/" + name;
                  default -> name;
                },
                value));
    Object own = fields.put("process", adapted.process());
    if (own != null && !adapted.process().equals(own)) {
      fields.put("assay/process", own);
    }
    if (adapted.type() != entry.type()) {
      fields.put("type", adapted.type().word());
      fields.put("assay/type", entry.type().word());
    }
    if (adapted.repeated()) {
      fields.put("assay/silent", true);
    }
    String key = entry.key();
    if (independent && key != null && entry.actor() instanceof Actor.Client) {
      Object value = adapted.value();
      fields.remove("key");
      fields.put("value", List.of(EdnHistoryWriter.number(key), value == null ? Nil.NIL : value));
    }
    return fields;
  }

  private void text(String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    try (out) {
      if (elle) {
        text(begun ? "]\n" : "[]\n");
      }
    }
  }
}
