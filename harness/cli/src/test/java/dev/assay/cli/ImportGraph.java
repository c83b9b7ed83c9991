package dev.assay.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The top-level classes that each class imports. */
record ImportGraph(Map<String, Set<String>> imports) {
  private static final Pattern FILE = Pattern.compile(".*/src/(?:main|bug)/java/(.*)\\.java");
  private static final Pattern IMPORT = Pattern.compile("import (?:static )?([a-z\\d.]+[A-Z]\\w*)");

  static ImportGraph ofMainFiles(SourceTree tree) {
    Map<String, Set<String>> imports = new TreeMap<>();
    for (Path file : tree.ending(".java")) {
      Matcher main = FILE.matcher(file.toString());
      if (main.matches()) {
        String name = main.group(1).replace('/', '.');
        Set<String> imported = imports.computeIfAbsent(name, _ -> new TreeSet<>());
        tree.lines(file).stream()
            .map(IMPORT::matcher)
            .filter(Matcher::lookingAt)
            .forEach(line -> imported.add(line.group(1)));
        imported.remove(name);
      }
    }
    return new ImportGraph(imports);
  }

  /** The same graph, with each package in place of its classes. */
  ImportGraph ofPackages() {
    Map<String, Set<String>> packages = new TreeMap<>();
    imports.forEach((name, imported) -> {
      Set<String> used = packages.computeIfAbsent(packageOf(name), _ -> new TreeSet<>());
      imported.forEach(each -> used.add(packageOf(each)));
      used.remove(packageOf(name));
    });
    return new ImportGraph(packages);
  }

  private static String packageOf(String name) {
    return name.substring(0, name.lastIndexOf('.'));
  }

  /** At least one circle of each group of classes that import each other, directly or not. */
  List<List<String>> circles() {
    List<List<String>> circles = new ArrayList<>();
    Set<String> visited = new TreeSet<>();
    imports.keySet().forEach(name -> visit(name, new ArrayList<>(), visited, circles));
    return circles;
  }

  private void visit(
      String name, List<String> path, Set<String> visited, List<List<String>> circles) {
    if (path.contains(name)) {
      circles.add(List.copyOf(path.subList(path.indexOf(name), path.size())));
    } else if (visited.add(name)) {
      path.add(name);
      imports.getOrDefault(name, Set.of()).forEach(next -> visit(next, path, visited, circles));
      path.removeLast();
    }
  }
}
