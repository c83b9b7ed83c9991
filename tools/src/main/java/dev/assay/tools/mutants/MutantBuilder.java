package dev.assay.tools.mutants;

import dev.assay.batch.Trials;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Builds mutants in the folder {@code work}, which several processes may share, each from one
 * thread. The name of a mutant's folder ends in a hash of its inputs, so a rebuild never replaces a
 * server that another command is testing.
 */
public record MutantBuilder(Path work, Trials trials, Consumer<String> progress) {
  static final String DESCRIPTION = "assay.yaml";
  private static final String CLIENT = "client.py";
  private static final Duration LIMIT = Duration.ofMinutes(20);

  /** The script {@code build} writes at least one of these files. */
  private static final List<String> PROGRAMS = List.of("server", "client");

  private static final Set<String> NOT_INPUTS =
      Set.of(DESCRIPTION, Mutant.FILE, "server", "client", "source", "results");

  public MutantBuilder {
    work = work.toAbsolutePath().normalize();
  }

  /** Builds the programs unless they are cached, and returns their folder, with the description. */
  public Path build(Mutant mutant) throws IOException, InterruptedException {
    Path original = mutant.library().folder();
    if (!mutant.library().setting().isEmpty()) {
      return original;
    }
    Path parent = Files.createDirectories(work.resolve(mutant.library().name()));
    List<String> parts = new ArrayList<>();
    for (Path input : inputs(original)) {
      parts.add(input + " " + Checksums.of(Files.readAllBytes(original.resolve(input))));
    }
    String version = Checksums.brief(parts);
    parts.add(mutant.hash());
    mutant.edits().forEach(edit -> parts.add("" + mutant.library().checksums().get(edit.file())));
    Path folder = parent.resolve(mutant.name() + "." + Checksums.brief(parts));
    try (FileChannel lock =
            FileChannel.open(
                parent.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = lock.lock()) {
      // The description is copied after the programs, so it marks a complete build.
      if (!Files.exists(folder.resolve(DESCRIPTION))) {
        progress.accept("building " + mutant.id());
        Path scratch = parent.resolve("scratch");
        compile(mutant, scratch, version);
        copyPrograms(mutant, scratch, folder);
      }
      copy(original.resolve(DESCRIPTION), folder.resolve(DESCRIPTION));
      // The example's description has the client beside it, and the others have it one folder up.
      copy(original.resolveSibling(CLIENT), folder.resolve(CLIENT));
      copy(original.resolveSibling(CLIENT), parent.resolve(CLIENT));
    }
    return folder;
  }

  private static void copyPrograms(Mutant mutant, Path scratch, Path folder) throws IOException {
    List<String> built = PROGRAMS.stream().filter(it -> Files.exists(scratch.resolve(it))).toList();
    EnvironmentException.refuse(
        built.isEmpty(), mutant.id() + ": the script \"build\" must write ./server or ./client");
    for (String program : built) {
      copy(scratch.resolve(program), folder.resolve(program));
    }
  }

  private static List<Path> inputs(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(folder::relativize)
          .filter(file -> !NOT_INPUTS.contains(file.getName(0).toString()))
          .sorted()
          .toList();
    }
  }

  private void compile(Mutant mutant, Path scratch, String version)
      throws IOException, InterruptedException {
    // The marker is absent during a build, so the edits of a killed command are never reused.
    Path marker = scratch.resolve("pristine-" + version);
    if (!Files.deleteIfExists(marker)) {
      RunFiles.empty(Files.createDirectories(scratch));
      for (Path input : inputs(mutant.library().folder())) {
        copy(mutant.library().folder().resolve(input), scratch.resolve(input));
      }
      run(mutant, scratch, "fetch");
    }
    Path source = scratch.resolve("source");
    verify(mutant.library(), source);
    Map<Path, String> pristine = new HashMap<>();
    try {
      for (String name : mutant.edits().stream().map(Mutant.Edit::file).distinct().toList()) {
        Path file = source.resolve(name);
        String text = Files.readString(file);
        pristine.put(file, text);
        Files.writeString(file, mutant.apply(name, text));
      }
      run(mutant, scratch, "build");
    } finally {
      for (Map.Entry<Path, String> file : pristine.entrySet()) {
        Files.writeString(file.getKey(), file.getValue());
      }
    }
    Files.createFile(marker);
  }

  private static void verify(Mutant.Library library, Path source) throws IOException {
    for (Map.Entry<String, String> file : library.checksums().entrySet()) {
      String actual = Checksums.of(Files.readAllBytes(source.resolve(file.getKey())));
      EnvironmentException.refuse(
          !actual.equals(file.getValue()),
          "%s has the SHA-256 %s, not %s: install the version of the library that %s names"
              .formatted(
                  file.getKey(), actual, file.getValue(), library.folder().resolve(Mutant.FILE)));
    }
  }

  private void run(Mutant mutant, Path scratch, String script)
      throws IOException, InterruptedException {
    Path log = scratch.resolveSibling(script + ".log");
    ProcessBuilder command = new ProcessBuilder(scratch.resolve(script).toString());
    int code = ChildProcess.run(command.directory(scratch.toFile()), log, LIMIT, trials::cancelled);
    if (code != 0) {
      throw new EnvironmentException(
          "%s: the script \"%s\" %s (see %s)"
              .formatted(mutant.id(), script, ChildProcess.failure(code, log), log));
    }
  }

  /** Replaces the target atomically. */
  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(Objects.requireNonNull(to.getParent()));
    Path next = Files.copy(from, Path.of(to + ".new"), StandardCopyOption.REPLACE_EXISTING);
    Files.move(next, to, StandardCopyOption.ATOMIC_MOVE);
  }
}
