package dev.assay.cluster.process;

import dev.assay.cluster.linux.RunEntries;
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
import java.util.stream.Stream;

/**
 * Finds the temporary paths in a user's description, commands and scripts. Nodes, hooks and clients
 * may meet at such a path, so its folder must stay shared.
 *
 * @param here the folder of the user's scripts
 * @param ofHelpers the part of the text that belongs to hooks and clients
 */
public record NamedPaths(Path here, String text, String ofHelpers) {
  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_SCRIPTS = 32;
  private static final Pattern WORD = Pattern.compile("[\\w./-]+");
  private static final Pattern BY_NODE =
      Pattern.compile("(?i)name|number|index|host|address|assay_node");

  /** A key of a description's helpers, with the lines that are indented further. */
  private static final Pattern HELPERS =
      Pattern.compile("(?m)^( *)(?:.*[{,] *)?(?:hooks|client):.*(?:\\n(?:\\1 .*| *$))*+");

  /** Reads a description file (none if empty), and the scripts that it or the commands name. */
  public static NamedPaths in(String description, List<String> commands, String client) {
    Path file = Path.of(description).toAbsolutePath();
    Path here = description.isEmpty() ? file : file.resolve("..").normalize();
    String described = read(file.toFile());
    String helpers =
        HELPERS
            .matcher(described)
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining("\n"));
    return new NamedPaths(
        here,
        withScripts(here, String.join("\n", described, String.join("\n", commands), client)),
        withScripts(here, helpers + "\n" + client));
  }

  private static String withScripts(Path here, String text) {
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
    return text + "\n" + scripts;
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
    return paths(folder, text)
        .filter(path ->
            path.group(1).isEmpty() || !new File(folder + "/" + path.group(1)).isDirectory())
        .map(MatchResult::group)
        .filter(path -> {
          String rest = path.substring(folder.toString().length());
          return !byPort.matcher(rest).find() || BY_NODE.matcher(rest).find();
        })
        .findFirst();
  }

  /**
   * Like {@link #below}, for {@code /run}. Servers keep files with fixed names there, so a path
   * counts only if a helper has it, or if it is named after the node. One that nodes see anyway, or
   * that they could not create on the machine, does not count.
   */
  public Optional<String> belowRun(Path run, OptionalInt port) {
    Stream<MatchResult> ofNodes =
        paths(run, withoutAliases(run, text))
            .filter(
                path -> BY_NODE.matcher(path.group().substring(run.toString().length())).find());
    return Stream.concat(paths(run, withoutAliases(run, ofHelpers)), ofNodes)
        .filter(path -> {
          File entry = new File(run.toFile(), path.group(1));
          boolean linked =
              !path.group(1).isEmpty()
                  && entry.exists()
                  && RunEntries.isLinked(entry.toPath(), port.orElse(0));
          return !linked && (entry.isDirectory() ? entry : run.toFile()).canWrite();
        })
        .map(MatchResult::group)
        .findFirst();
  }

  private static String withoutAliases(Path run, String text) {
    return text.replace("/var" + run, run.toString()).replace("/var/lock", run + "/lock");
  }

  /** The paths that begin with a folder. Group 1 is the entry of that folder, or empty. */
  private static Stream<MatchResult> paths(Path folder, String text) {
    String start = "(?<![\\w.})~])" + Pattern.quote(folder.toString()) + "(?![\\w.-])";
    return Pattern.compile(start + "/?([^\\s\"';,/]{0,200})[^\\s\"';,]{0,200}")
        .matcher(text.replace("{{ ", "{{").replace(" }}", "}}"))
        .results();
  }
}
