package dev.assay.engine;

import dev.assay.core.run.RunFiles;
import dev.assay.plugin.description.DescribedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/**
 * The files of a run that come from its description: the copy, and the nodes' {@code files}. The
 * nodes need the secrets in theirs, so those are masked only at the end.
 */
final class DescriptionFiles implements AutoCloseable {
  private final Optional<DescribedSecrets> secrets;
  private final Map<String, String> settings;
  private final RunFiles files;
  private final RunListener listener;

  /** After Ctrl-C, the process may exit before the run has closed this. */
  private final Optional<Interruption> interruption;

  /** Writes the copy, if the test has a description. */
  DescriptionFiles(TestDefinition test, RunFiles files, RunListener listener) throws IOException {
    this.secrets = test.system().server().ability(DescribedSecrets.class);
    this.settings = test.nodeSettings();
    this.files = files;
    this.listener = listener;
    if (secrets.isPresent()) {
      Files.writeString(files.description(), secrets.get().maskedText(settings));
    }
    interruption = secrets.map(_ -> Interruption.watch());
    interruption.ifPresent(watch -> watch.then(this::close));
  }

  @Override
  public synchronized void close() {
    try {
      if (secrets.isPresent()) {
        secrets.get().maskNodeFiles(files.nodes(), settings);
      }
    } catch (IOException e) {
      listener.notice("a secret may remain in " + files.nodes() + ": " + e);
    } finally {
      interruption.ifPresent(Interruption::close);
    }
  }
}
