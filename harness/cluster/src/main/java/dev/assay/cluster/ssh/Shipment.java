package dev.assay.cluster.ssh;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The local files that a process needs on a host, and where they will be there. */
final class Shipment {
  /** These need files beside the program, so the host's own are used. */
  private static final Pattern INTERPRETER =
      Pattern.compile("env|(ba|da)?sh|python[\\d.]*|perl|ruby");

  private static final Pattern NOT_OF_RUNTIME =
      Pattern.compile("bin/(?!java$).*|include|jmods|legal|man|.*/(src.zip|ct.sym|classes_.*jsa)");

  /** A library that ldd found, unless it is part of the C library, which must be the host's. */
  private static final Pattern LIBRARY =
      Pattern.compile(
          "^\\s*(?!lib(?:c|m|dl|rt|pthread|resolv|util|mvec)\\.so)([^/\\s]+) => (/.+) \\(0x",
          Pattern.MULTILINE);

  private static final String WRAPPER =
      """
      #!/bin/sh
      export LD_LIBRARY_PATH="${0%/*}/../lib${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
      exec "${0%/*}/../real/${0##*/}" "$@"
      """;

  private final Map<String, Bundle> bundles = new TreeMap<>();

  /** For each local path, its path below the folder of bundles. */
  private final Map<String, String> places = new TreeMap<>();

  private final Set<String> path = new LinkedHashSet<>();

  private final Map<String, Boolean> programs = new TreeMap<>();

  /** For each program's path below the folder of bundles, whether it is a word of a command. */
  Map<String, Boolean> programs() {
    return programs;
  }

  Collection<Bundle> bundles() {
    return bundles.values();
  }

  /** Adds a bundle, and returns its folder's name. */
  String add(Bundle bundle) {
    bundles.put(bundle.checksum(), bundle);
    return bundle.checksum();
  }

  void addFolder(Path folder, Predicate<Path> skip) throws IOException {
    places.put(folder.toString(), add(Bundle.of(folder, skip)));
  }

  /** Adds a program with its shared libraries; for {@code java}, its runtime. */
  void addProgram(Path program) throws IOException, InterruptedException {
    String name = String.valueOf(program.getFileName());
    if (INTERPRETER.matcher(name).matches() || places.containsKey(program.toString())) {
      return;
    }
    Path real = program.toRealPath();
    Path home = real.resolve("../..").normalize();
    Bundle bundle =
        name.equals("java") && Files.exists(home.resolve("release"))
            ? Bundle.of(home, file -> NOT_OF_RUNTIME.matcher("" + home.relativize(file)).matches())
            : withLibraries(name, real);
    String bin = add(bundle) + "/bin";
    places.put(program.toString(), bin + "/" + name);
    programs.putIfAbsent(bin + "/" + name, false);
    path.add(bin);
  }

  private static Bundle withLibraries(String name, Path program)
      throws IOException, InterruptedException {
    Map<String, Path> files = new TreeMap<>();
    // It fails for a script and for a static program, which need no library.
    String found = Program.run("", List.of("sh", "-c", "ldd \"$0\" || true", program.toString()));
    LIBRARY
        .matcher(found)
        .results()
        .forEach(library -> files.put("lib/" + library.group(1), Path.of(library.group(2))));
    boolean wrapped = !files.isEmpty();
    files.put((wrapped ? "real/" : "bin/") + name, program);
    return new Bundle(files, wrapped ? Map.of("bin/" + name, WRAPPER) : Map.of());
  }

  /**
   * Adds a command's program, its class path and the files that it names, except in {@code own}.
   */
  void addCommand(List<String> words, Path own) throws IOException, InterruptedException {
    if (words.getFirst().startsWith("/")) {
      addProgram(Path.of(words.getFirst()));
    }
    words.forEach(word -> programs.replace(places.getOrDefault(word, ""), true));
    Map<Path, Map<String, Path>> byFolder = new TreeMap<>();
    for (int at = 1; at < words.size(); at++) {
      for (String part : words.get(at).split("[=:]", -1)) {
        Path file = Path.of(part.replaceFirst("/\\*$", ""));
        if (!file.isAbsolute() || file.startsWith(own) || part.matches("/(proc|sys)/.*")) {
          continue;
        }
        if (Files.isRegularFile(file)) {
          byFolder
              .computeIfAbsent(file.resolveSibling(""), _ -> new TreeMap<>())
              .put(String.valueOf(file.getFileName()), file);
        } else if (words.get(at - 1).equals("-cp") && Files.isDirectory(file)) {
          addFolder(file, _ -> false);
        }
      }
    }
    for (Map<String, Path> files : byFolder.values()) {
      String folder = add(new Bundle(files, Map.of()));
      files.forEach((name, file) -> places.put(file.toString(), folder + "/" + name));
    }
  }

  /** The folders of the programs, on a host that has its bundles in {@code files}. */
  List<String> path(Path files) {
    return path.stream().map(bin -> files + "/" + bin).toList();
  }

  /** Replaces the local paths in a text by those on a host; {@code others} adds further pairs. */
  UnaryOperator<String> rewriter(Path files, Map<String, String> others) {
    Map<String, String> all = new HashMap<>(others);
    places.forEach((local, place) -> all.put(local, files + "/" + place));
    Pattern paths =
        Pattern.compile(
            all.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.-])(?:", ")(?![\\w.-])")));
    return text ->
        paths
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(all.getOrDefault(found.group(), "")));
  }
}
