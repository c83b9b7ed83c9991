package dev.assay.cluster.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the temporary paths in a user's description, commands and scripts. Nodes, hooks and clients
 * may meet at such a path, so its folder must stay shared.
 *
 * @param here the folder of the user's scripts
 */
public record NamedPaths(Path here, String text) {
  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_SCRIPTS = 32;
  private static final Pattern WORD = Pattern.compile("[\\w./-]+");

  /** Reads a description file (none if empty), and the scripts that it or the commands name. */
  public static NamedPaths in(String description, List<String> commands) {
    Path file = Path.of(description).toAbsolutePath();
    Path here = description.isEmpty() ? file : file.resolve("..").normalize();
    String text = read(file.toFile()) + "\n" + String.join("\n", commands);
    String scripts =
        WORD.matcher(text)
            .results()
            .map(MatchResult::group)
            .distinct()
            // The word may be the rest of {{here}}/script.
            .map(word -> new File(here + "/" + word).isFile() ? here + "/" + word : word)
            .filter(name -> name.startsWith("/"))
            .map(name -> read(new File(name)))
            .filter(script -> !script.isEmpty())
            .limit(MOST_SCRIPTS)
            .collect(Collectors.joining("\n"));
    return new NamedPaths(here, text + "\n" + scripts);
  }

  /** A small text file without its comment lines; empty for anything else. */
  private static String read(File file) {
    if (!file.isFile() || file.length() == 0 || file.length() > MOST_BYTES) {
      return "";
    }
    try {
      String text = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
      return text.contains("\0") ? "" : text.replaceAll("(?m)^[ \t]*(#|//).*", "");
    } catch (IOException _) {
      return "";
    }
  }

  /**
   * The first path that needs {@code folder} to be shared. A path in an existing subfolder does
   * not, since nodes see those anyway. Nor does one named after the port, on which nodes collide.
   */
  public Optional<String> below(Path folder, OptionalInt port) {
    if (here.equals(folder) && !text.isBlank()) {
      return Optional.of(folder.toString());
    }
    Pattern byPort =
        Pattern.compile("(?i)(?<![a-z])port(?![a-z])|(?<!\\d)" + port.orElse(Integer.MAX_VALUE));
    Pattern byNode = Pattern.compile("(?i)name|number|index|host|address|assay_node");
    String start = "(?<![\\w.})~])" + Pattern.quote(folder.toString()) + "(?![\\w.-])";
    return Pattern.compile(start + "/?([^\\s\"';,/]{0,200})[^\\s\"';,]{0,200}")
        .matcher(text.replace("{{ ", "{{").replace(" }}", "}}"))
        .results()
        .filter(path ->
            path.group(1).isEmpty() || !new File(folder + "/" + path.group(1)).isDirectory())
        .map(MatchResult::group)
        .filter(path -> {
          String rest = path.substring(folder.toString().length());
          return !byPort.matcher(rest).find() || byNode.matcher(rest).find();
        })
        .findFirst();
  }
}
