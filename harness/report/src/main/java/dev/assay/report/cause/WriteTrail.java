package dev.assay.report.cause;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Words;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.history.Operation;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Follows one write through the nodes' messages and files, and says what that shows.
 *
 * <p>It cannot see stores to a memory mapping, and does not know when a later record in a file
 * overrules an earlier one.
 */
final class WriteTrail {
  private static final long NEVER = Long.MAX_VALUE;

  private final WritePattern pattern;
  private final Map<String, Node> nodes = new TreeMap<>();

  /** A place in a file that holds the write. */
  private record Copy(String file, long offset, boolean synced) {
    boolean isIn(TracedEvent range) {
      return file.equals(range.subject())
          && range.offset() <= offset
          && offset < range.offset() + range.length();
    }
  }

  private static final class Node {
    final List<Copy> copies = new ArrayList<>();
    String source = "";
    long received = NEVER;
    long written = NEVER;
    long synced = NEVER;

    /** How its last copy first disappeared, and when another was written. */
    String removal = "";

    long rewritten = NEVER;
  }

  private WriteTrail(WritePattern pattern, List<String> names) {
    this.pattern = pattern;
    names.forEach(name -> nodes.put(name, new Node()));
  }

  /** A sentence on the write, and then one per node. */
  static List<String> sentences(
      Operation write,
      Optional<WritePattern> pattern,
      List<String> nodes,
      List<TracedEvent> events) {
    String title = "“" + Wording.asked(write.invocation()) + "”";
    if (events.isEmpty() || events.getFirst().time() > write.start()) {
      return List.of(title + " is older than the events that were kept.");
    }
    if (pattern.isEmpty()) {
      return List.of(
          ("No message between nodes and no disk write shows the key of %s: the encoding hides it,"
                  + " or it never left the memory of the node that took it.")
              .formatted(title));
    }
    if (!pattern.get().exact()) {
      return List.of(
          ("The bytes do not tell %s from other operations on its key, so the marks include those,"
                  + " and prove nothing about it.")
              .formatted(title));
    }
    WriteTrail trail = new WriteTrail(pattern.get(), nodes);
    events.forEach(trail::follow);
    List<String> all = new ArrayList<>(List.of(trail.summary(title)));
    trail.nodes.forEach((name, node) -> all.add(trail.story(name, node)));
    return List.copyOf(all);
  }

  private void follow(TracedEvent event) {
    boolean message = event.kind() == TracedEvent.Kind.MESSAGE;
    Node node = nodes.get(message ? event.subject() : event.node());
    if (node == null) {
      return;
    }
    String file = event.subject();
    switch (event.kind()) {
      case MESSAGE -> {
        long at = event.delivered().isEmpty() ? NEVER : event.delivered().getFirst();
        if (at < node.received && pattern.isIn(event)) {
          node.received = at;
          node.source = event.node();
        }
      }
      case WRITE -> wrote(node, event);
      case SYNC -> {
        node.copies.replaceAll(
            it -> file.isEmpty() || it.file.equals(file) ? new Copy(it.file, it.offset, true) : it);
        node.synced =
            Math.min(
                node.synced, node.copies.stream().anyMatch(Copy::synced) ? event.time() : NEVER);
      }
      case TRUNCATE ->
          remove(
              node,
              event,
              it -> it.file.equals(file) && it.offset >= event.offset(),
              "It truncated " + file + " before it");
      case DELETE -> remove(node, event, it -> it.file.equals(file), "It deleted " + file);
      case LOST ->
          remove(
              node,
              event,
              it -> it.isIn(event) && pattern.isIn(event),
              "A crash lost it: " + file + " lacked a write of it at the restart");
      case RENAME -> renamed(node, event);
      default -> {}
    }
  }

  private static void renamed(Node node, TracedEvent event) {
    String file = event.subject();
    remove(node, event, it -> it.file.equals(event.bytes()), "It replaced " + event.bytes());
    node.copies.replaceAll(it ->
        (it.file + "/").startsWith(file + "/")
            ? new Copy(event.bytes() + it.file.substring(file.length()), it.offset, it.synced)
            : it);
  }

  private void wrote(Node node, TracedEvent event) {
    if (!pattern.isIn(event)) {
      // Beyond the recorded bytes, a long write may still have it.
      remove(
          node,
          event,
          it -> it.isIn(event) && it.offset < event.offset() + TracedEvent.MOST_BYTES,
          "It overwrote it in " + event.subject());
      return;
    }
    node.written = Math.min(node.written, event.time());
    node.rewritten = node.removal.isEmpty() ? NEVER : Math.min(node.rewritten, event.time());
    node.copies.removeIf(it -> it.isIn(event));
    node.copies.add(new Copy(event.subject(), event.offset() + pattern.position(event), false));
  }

  private static void remove(Node node, TracedEvent event, Predicate<Copy> gone, String how) {
    if (node.copies.removeIf(gone) && node.copies.isEmpty() && node.removal.isEmpty()) {
      node.removal = how + ", at " + Wording.at(event.time()) + ".";
    }
  }

  private boolean isOnDisks() {
    return nodes.values().stream().anyMatch(node -> node.written != NEVER);
  }

  private String summary(String title) {
    Operation write = pattern.write();
    long end = write.end(NEVER);
    String hidden =
        " No disk write shows it: the files' encoding or a memory mapping hides it, or it was never"
            + " written.";
    if (write.outcome() != EntryType.OK) {
      return title + " was not acknowledged." + (isOnDisks() ? "" : hidden);
    }
    String acknowledged = title + " was acknowledged at " + Wording.at(end);
    if (!isOnDisks()) {
      return acknowledged + "." + hidden;
    }
    List<String> written = those(node -> node.written <= end);
    List<String> synced = those(node -> node.synced <= end);
    if (written.isEmpty()) {
      return acknowledged + ", before any node had written it.";
    }
    String when = acknowledged + ", when " + Words.list(written) + " had written";
    if (synced.equals(written)) {
      return when + " and synced it.";
    }
    return synced.isEmpty()
        ? when + " it, but no node had synced it."
        : when + " it, and " + Words.list(synced) + " had synced it.";
  }

  private List<String> those(Predicate<Node> test) {
    return nodes.entrySet().stream()
        .filter(each -> test.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private String story(String name, Node node) {
    List<String> steps = new ArrayList<>();
    if (name.equals(pattern.write().node())) {
      steps.add("took it from the client");
    } else {
      steps.add(
          node.received == NEVER
              ? "received no message that shows it"
              : "received it from " + node.source + " at " + Wording.at(node.received));
    }
    if (node.written != NEVER) {
      steps.add("wrote it at " + Wording.at(node.written));
      steps.add(
          node.synced == NEVER ? "never synced it" : "synced it at " + Wording.at(node.synced));
    } else if (isOnDisks()) {
      steps.add("made no disk write that shows it");
    }
    String end =
        node.copies.isEmpty()
            ? node.removal
            : (node.removal + " Its bytes stay in " + node.copies.getLast().file + ".");
    String again =
        node.rewritten == NEVER ? "" : " It wrote it again at " + Wording.at(node.rewritten) + ".";
    return (name
            + " "
            + String.join(", ", steps)
            + ". "
            + (again.isEmpty() ? end.strip() : node.removal + again))
        .strip();
  }
}
