package dev.assay.checker.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why a node's process ended, as its {@link Events#DIED} event records it.
 *
 * @param cause the title, which is the same in every run with this crash
 * @param message the line in which the process reported the crash; may be empty
 * @param stack the frames, innermost first; may be empty
 * @param note a sentence on the core file, or on how to get a stack; may be empty
 */
public record ExitReport(String cause, String message, List<String> stack, String note) {
  /** Rises with each release that gives some crashes other titles. Release 1.1 recorded none. */
  public static final int TITLES = 2;

  private static final Pattern VAGUE =
      Pattern.compile(
          "SIG[A-Z0-9]+|exit status \\w+|heap corruption|std::terminate"
              + "|assertion `.*` failed in std::\\S+");

  public ExitReport {
    stack = List.copyOf(stack);
  }

  /** Empty for a kill by a fault, for a simulated node, and in the history of an older release. */
  public static Optional<ExitReport> of(Entry death) {
    Map<?, ?> fields = Events.fields(death);
    return fields.get("cause") instanceof String cause
        ? Optional.of(
            new ExitReport(
                cause,
                Objects.toString(fields.get("message"), ""),
                Events.texts(fields, "stack"),
                Objects.toString(fields.get("note"), "")))
        : Optional.empty();
  }

  /** Adds the parts that are not empty to the value of an event. */
  public void addTo(Map<String, Object> fields) {
    fields.put("cause", cause);
    if (!message.isEmpty()) {
      fields.put("message", message);
    }
    if (!stack.isEmpty()) {
      fields.put("stack", stack);
    }
    if (!note.isEmpty()) {
      fields.put("note", note);
    }
  }

  /** Whether a title is no more than a symptom, which different bugs may have in common. */
  public static boolean namesNoBug(String cause) {
    return VAGUE.matcher(cause).matches();
  }

  /** The message, the frames and the note, for the user. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!message.isEmpty()) {
      lines.add("It reported: " + message);
    }
    lines.addAll(frames());
    if (!note.isEmpty()) {
      lines.add(note);
    }
    return lines;
  }

  /** Those of the {@link #lines} that show the stack. */
  public List<String> frames() {
    return stack.stream().map(frame -> "  at " + frame).toList();
  }
}
