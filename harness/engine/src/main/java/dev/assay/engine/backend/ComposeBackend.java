package dev.assay.engine.backend;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.docker.ComposeFile;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.RunListener;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The containers of a user's Compose file. */
public final class ComposeBackend extends RealBackend {
  /** Each trial of a search needs the file, and Compose takes a fifth of a second to read it. */
  private static final Cache<List<Object>, ComposeFile> READ =
      CacheBuilder.newBuilder().maximumSize(8).build();

  /** Mounted folders may hold earlier data, and the images' versions are unknown. */
  ComposeBackend() {
    super("compose", "no Compose file: give --compose FILE");
  }

  /** Throws {@link UsageException} for a file that Compose refuses. */
  public static ComposeFile read(RunSpec.Own own) throws IOException {
    Path file = Path.of(own.compose());
    List<Object> state =
        List.of(file, NoInputException.unlessRead(file, () -> Files.getLastModifiedTime(file)));
    try {
      ComposeFile known = READ.getIfPresent(state);
      ComposeFile read = known == null ? ComposeFile.read(file) : known;
      READ.put(state, read);
      return read;
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(wrong);
    } catch (InterruptedException _) {
      throw new InterruptedRunException();
    }
  }

  @Override
  public Capabilities capabilities(RunSpec.Own own) {
    return UsersContainers.capabilities();
  }

  @Override
  public boolean controlsLinks(SystemDefinition tested) {
    return true;
  }

  @Override
  SystemDefinition attach(TestDefinition test) {
    return ForeignServers.attaching(test.system(), test.spec().own());
  }

  @Override
  RealCluster open(TestDefinition test, RunFiles files, RunListener listener)
      throws IOException, InterruptedException {
    try {
      return read(test.spec().own())
          .open(
              test.system().topology(test.spec().nodes(), Map.of()),
              files.folder(),
              listener::notice);
    } catch (IllegalArgumentException unfit) {
      throw new UsageException(unfit);
    }
  }
}
