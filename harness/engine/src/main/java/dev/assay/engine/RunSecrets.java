package dev.assay.engine;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.assay.core.run.OutputException;
import dev.assay.core.run.PrivateFiles;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.SecretFiles;
import dev.assay.core.run.SecretMask;
import dev.assay.core.run.SecretMask.Strength;
import dev.assay.core.run.Secrets;
import dev.assay.plugin.description.DescribedSecrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps secrets out of the files of a run that other processes write or need. They are all
 * {@linkplain PrivateFiles private} from the start, so that a killed run publishes none. Once the
 * nodes have stopped, the logs and the description's {@code files} are masked, and any other file
 * stays private only if it holds a secret.
 */
final class RunSecrets implements AutoCloseable {
  private final Optional<DescribedSecrets> described;
  private final Map<String, String> settings;
  private final RunFiles files;
  private final RunListener listener;

  /** After Ctrl-C, the process may exit before the run has closed this. */
  private final Optional<Interruption> interruption;

  private List<Path> unmasked = List.of();
  private boolean logsMasked;

  /** Also writes the copy of the test's description, if it has one. */
  RunSecrets(TestDefinition test, RunFiles files, RunListener listener) throws IOException {
    this.described = test.system().server().ability(DescribedSecrets.class);
    this.settings = test.nodeSettings();
    this.files = files;
    this.listener = listener;
    if (!Secrets.known().isEmpty() || described.filter(DescribedSecrets::arePrinted).isPresent()) {
      withhold(List.of(files.nodes(), files.stopped(), files.log()));
    }
    if (described.isPresent()) {
      Files.writeString(files.description(), described.get().maskedText(settings));
    }
    interruption = described.map(_ -> Interruption.watch());
    interruption.ifPresent(watch -> watch.then(this::maskNodeFiles));
  }

  private void withhold(List<Path> paths) {
    OutputException.unlessWritten(files.folder(), () -> PrivateFiles.list(files.folder(), paths));
    unmasked = paths;
  }

  /** Call it once the nodes have stopped, and before a report is written. */
  void maskLogs() throws IOException {
    if (unmasked.isEmpty() || logsMasked) {
      return;
    }
    // Another process may have recorded the run.
    Secrets.rememberOutputs(files);
    SecretMask secrets = Secrets.known();
    SecretMask distinctive = secrets.atLeast(Strength.DISTINCTIVE);
    if (described.isPresent()) {
      String copy = Files.readString(files.description());
      Files.writeString(files.description(), distinctive.masked(copy));
    }
    SecretFiles.mask(files.log(), secrets.atLeast(Strength.LONG));
    List<Path> rest = new ArrayList<>(List.of(files.stopped()));
    for (Path node : entries(files.nodes())) {
      Path log = files.nodeLog("" + node.getFileName());
      if (Files.isDirectory(node, NOFOLLOW_LINKS) && Files.isRegularFile(log, NOFOLLOW_LINKS)) {
        SecretFiles.mask(log, secrets);
        entries(node).stream().filter(each -> !each.equals(log)).forEach(rest::add);
      } else {
        rest.add(node);
      }
    }
    withhold(rest);
    logsMasked = true;
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }

  private synchronized void maskNodeFiles() {
    try {
      if (described.isPresent()) {
        described.get().maskNodeFiles(files.nodes(), settings);
      }
    } catch (IOException e) {
      listener.notice("a secret may remain in " + files.nodes() + ": " + e);
    }
  }

  /** The files at or below a path that may hold a secret. */
  private static Stream<Path> holding(Path path) {
    if (Files.notExists(path, NOFOLLOW_LINKS)) {
      return Stream.empty();
    }
    try (Stream<Path> tree = Files.walk(path)) {
      return tree
          .filter(file -> Files.isRegularFile(file, NOFOLLOW_LINKS))
          .filter(file -> SecretFiles.mayHold(file, Secrets.known()))
          .toList()
          .stream();
    } catch (IOException | UncheckedIOException _) {
      return Stream.of(path);
    }
  }

  @Override
  public void close() {
    try {
      maskNodeFiles();
      // An interrupted trial has deleted its folder.
      if (!unmasked.isEmpty() && Files.isDirectory(files.nodes())) {
        maskLogs();
        withhold(unmasked.stream().flatMap(RunSecrets::holding).toList());
      }
    } catch (IOException | OutputException e) {
      listener.notice("a secret may remain in " + files.nodes() + ": " + e);
    } finally {
      Secrets.forget(files);
      interruption.ifPresent(Interruption::close);
    }
  }
}
