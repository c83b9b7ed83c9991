package dev.assay.ring.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The form of a view in files and znodes: a line with the format's number, the version, the virtual
 * nodes, a line for each ensemble, and one for a change that is not finished ({@code joining},
 * {@code joined}, {@code leaving}, {@code left}).
 *
 * <pre>
 * ring 1
 * version 3
 * virtual-nodes 1024
 * ensemble east weight 1 at 10.0.0.1:2181,10.0.0.2:2181
 * ensemble west weight 2 at 10.0.1.1:2181
 * joining north weight 1 at 10.0.2.1:2181
 * </pre>
 */
public final class ViewText {
  private static final String FORMAT = "ring 1";
  private static final String MEMBER = "ensemble";
  private static final int HEAD = 3;
  private static final String NOWHERE = "-";

  private ViewText() {}

  static String write(View view) {
    StringBuilder text = new StringBuilder(FORMAT);
    text.append("\nversion ").append(view.version());
    text.append("\nvirtual-nodes ").append(view.virtualNodes()).append('\n');
    view.ensembles().forEach(each -> write(text, MEMBER, each));
    view.change().ifPresent(change -> write(text, change.phase().word(), change.ensemble()));
    return text.toString();
  }

  private static void write(StringBuilder text, String what, Ensemble ensemble) {
    String servers = ensemble.servers().isEmpty() ? NOWHERE : String.join(",", ensemble.servers());
    text.append(what).append(' ').append(ensemble.name());
    text.append(" weight ").append(ensemble.weight()).append(" at ").append(servers).append('\n');
  }

  /** Throws {@link IllegalArgumentException}, naming the line, for a malformed view. */
  public static View read(String text) {
    List<String> lines = text.lines().toList();
    if (lines.size() < HEAD || !lines.getFirst().equals(FORMAT)) {
      throw new IllegalArgumentException(
          "line 1 must be '" + FORMAT + "', followed by a version line and a virtual-nodes line");
    }
    long version = number(lines, 1, "version");
    long virtualNodes = number(lines, 2, "virtual-nodes");
    List<Ensemble> ensembles = new ArrayList<>();
    @Nullable Change change = null;
    for (int line = HEAD; line < lines.size(); line++) {
      String[] words = lines.get(line).split(" ", -1);
      Optional<Change.Phase> phase = Change.Phase.of(words[0]);
      Ensemble ensemble = ensemble(words, line);
      if (words[0].equals(MEMBER)) {
        ensembles.add(ensemble);
      } else if (phase.isPresent() && line == lines.size() - 1) {
        change = new Change(phase.get(), ensemble);
      } else {
        throw wrong(line);
      }
    }
    return new View(version, Math.toIntExact(virtualNodes), ensembles, change);
  }

  private static long number(List<String> lines, int line, String name) {
    String[] words = lines.get(line).split(" ", -1);
    if (words.length != 2 || !words[0].equals(name) || !words[1].matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException("line %d is not '%s NUMBER'".formatted(line + 1, name));
    }
    return Long.parseLong(words[1]);
  }

  private static Ensemble ensemble(String[] words, int line) {
    boolean known =
        words.length == 6
            && words[2].equals("weight")
            && words[3].matches("[0-9]{1,9}")
            && words[4].equals("at");
    if (!known) {
      throw wrong(line);
    }
    List<String> servers = words[5].equals(NOWHERE) ? List.of() : List.of(words[5].split(",", -1));
    return new Ensemble(words[1], Integer.parseInt(words[3]), servers);
  }

  private static IllegalArgumentException wrong(int line) {
    return new IllegalArgumentException(
        "line %d is not 'ensemble NAME weight NUMBER at HOST:PORT,HOST:PORT'".formatted(line + 1));
  }
}
