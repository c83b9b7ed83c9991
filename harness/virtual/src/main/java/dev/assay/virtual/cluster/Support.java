package dev.assay.virtual.cluster;

import dev.assay.cluster.process.Sandbox;
import dev.assay.core.run.RunFiles;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Tracer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether this machine can host nodes on virtual time. */
public final class Support {
  private static @Nullable String lack;

  private Support() {}

  static String forbidden(IOException error) {
    return "--cluster virtual needs Linux 5.12, user namespaces and ptrace, but %s: %s"
        .formatted(error.getMessage(), Sandbox.remedy(Path.of("/")));
  }

  /** What is missing, and what to do; empty if nothing. Does not try anything. */
  public static String platform() {
    String here = System.getProperty("os.name") + " " + System.getProperty("os.arch");
    return here.equals("Linux amd64")
        ? ""
        : "--cluster virtual needs x86-64 Linux, not " + here + ": use --cluster namespace";
  }

  /** Like {@link #platform}, but also creates the namespaces, once. */
  public static synchronized String lack() {
    if (lack == null) {
      lack = platform().isEmpty() ? tried() : platform();
    }
    return lack;
  }

  private static String tried() {
    try (Namespaces namespaces = new Namespaces(new Tracer())) {
      Path folder = Files.createTempDirectory("assay-virtual");
      try {
        var root = new RootFolder(folder, folder, Set.of(), Map.of(), null, null, Map.of());
        namespaces.open(root, List.of("n"), List.of());
        var _ = namespaces.add(root, "n", List.of());
        return "";
      } finally {
        RunFiles.delete(folder);
      }
    } catch (IOException e) {
      return forbidden(e);
    } catch (Tracer.LostException e) {
      return forbidden(new IOException(e.getMessage(), e));
    }
  }
}
