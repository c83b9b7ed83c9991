package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Hint;
import dev.assay.checker.history.Nil;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes Jepsen's EDN, one map per line. Jepsen has no events, so an event becomes an {@code :info}
 * outside any operation. Assay's own fields use the keyword namespace {@code assay}.
 */
final class EdnHistoryWriter implements EntrySink {
  private final Writer out;
  private final boolean independent;
  private final JepsenLines lines = new JepsenLines();

  /** With {@code independent}, a client's value is written as a key-value pair. */
  EdnHistoryWriter(OutputStream out, boolean independent) {
    this.out = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
    this.independent = independent;
  }

  @Override
  public void write(Entry entry) throws IOException {
    out.append(line(entry)).append('\n');
  }

  private CharSequence line(Entry entry) {
    StringBuilder line = new StringBuilder(120);
    EdnText text = new EdnText(line);
    JepsenLines.Adapted adapted = lines.adapt(entry);
    line.append("{:index ").append(entry.index());
    if (entry.time() >= 0) {
      line.append(", :time ").append(entry.time());
    }
    line.append(", :type :").append(adapted.type().word());
    line.append(", :process ");
    switch (adapted.process()) {
      case String name when entry.actor() instanceof Actor.Node -> text.quote(name);
      case String name -> text.word(name);
      default -> line.append(adapted.process());
    }
    line.append(", :f ");
    text.word(entry.f());
    values(entry.withValue(adapted.value()), line, text);
    optional(line, text, ":error", entry.error());
    optional(line, text, ":node", entry.node());
    own(entry, adapted, line, text);
    return line.append('}');
  }

  private void values(Entry entry, StringBuilder line, EdnText text) {
    Object value = entry.value();
    String key = entry.key();
    if (independent && key != null && entry.actor() instanceof Actor.Client) {
      line.append(", :value [");
      text.value(number(key));
      line.append(' ');
      text.steps(value == null ? Nil.NIL : value);
      line.append(']');
      return;
    }
    optional(line, text, ":key", key);
    if (value != null) {
      line.append(", :value ");
      text.steps(value);
    }
  }

  /** Converts a numeric key, since Jepsen's {@code independent} keys are usually numbers. */
  static Object number(String key) {
    return key.matches("0|[1-9]\\d{0,17}") ? (Object) Long.valueOf(key) : key;
  }

  private static void own(
      Entry entry, JepsenLines.Adapted adapted, StringBuilder line, EdnText text) {
    if (adapted.type() != entry.type()) {
      line.append(", :assay/type :").append(entry.type().word());
    }
    switch (entry.actor()) {
      case Actor.Client(int number, _) when !adapted.process().equals((long) number) ->
          line.append(", :assay/process ").append(number);
      case Actor.Nemesis _ when entry.type() == EntryType.EVENT ->
          line.append(", :assay/process :nemesis");
      default -> {}
    }
    if (adapted.repeated()) {
      line.append(", :assay/silent true");
    }
    if (entry.op() >= 0) {
      line.append(", :assay/op ").append(entry.op());
    }
    optional(line, text, ":assay/session", entry.session());
    if (entry.answered() != null) {
      line.append(", :assay/answered ").append(entry.answered());
    }
    optional(line, text, ":assay/answeredBy", entry.answeredBy());
    Hint hint = entry.hint();
    if (hint != null) {
      line.append(", :assay/hint {:order ");
      text.word(hint.order());
      line.append(", :scope ");
      text.quote(hint.scope());
      line.append(", :value ");
      text.quote(hint.value());
      line.append('}');
    }
  }

  private static void optional(
      StringBuilder line, EdnText text, String name, @Nullable String value) {
    if (value != null) {
      line.append(", ").append(name).append(' ');
      text.quote(value);
    }
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
