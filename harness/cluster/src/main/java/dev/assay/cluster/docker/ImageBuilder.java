package dev.assay.cluster.docker;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.BuildResponseItem;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.ElfFiles;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunFiles;
import dev.assay.core.spi.SystemUnderTest.Image;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.fornwall.jelf.ElfSegment;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds images from local files, without a registry. */
public final class ImageBuilder {
  /** Must change whenever {@link RootFileSystem} writes different output for the same input. */
  private static final String FORM = "3";

  private static final int TAG_DIGITS = 12;

  /** The number of images kept per name. */
  private static final int KEPT = 3;

  private static final Logger LOG = LoggerFactory.getLogger(ImageBuilder.class);

  private ImageBuilder() {}

  /**
   * Returns the image's tagged name, building it in a temporary folder under {@code parent} if
   * necessary. Throws {@code EnvironmentException} if a prebuilt image is missing.
   */
  public static String ensure(ContainerEngine engine, Image image, Path parent)
      throws IOException, InterruptedException {
    if (image.there()) {
      if (!exists(engine, image.name())) {
        throw new EnvironmentException(
            "the Docker engine has no image %s: build it, or use docker pull or docker load"
                .formatted(image.name()));
      }
      return image.name();
    }
    if (image.empty()) {
      throw new IOException(
          "cannot build the image " + image.name() + ": the system names no jars or program");
    }
    String tag = tag(image, System.getProperty("java.runtime.version", ""));
    String name = image.name() + ":" + tag;
    if (!exists(engine, name)) {
      Path folder = Files.createTempDirectory(parent, "image");
      try {
        Path tar = RootFileSystem.write(image, folder);
        build(engine, tar, name);
      } finally {
        RunFiles.delete(folder);
      }
      removeOld(engine, image.name());
    }
    return name;
  }

  /** Leaves no build container behind, even on failure. */
  private static void build(ContainerEngine engine, Path tar, String name) throws IOException {
    Output output = new Output();
    try (InputStream in = Files.newInputStream(tar)) {
      var _ =
          engine.ask(client ->
              client
                  .buildImageCmd(in)
                  .withTags(Set.of(name))
                  .withNetworkMode("none")
                  .withForcerm(true)
                  .exec(output)
                  .awaitImageId());
    } catch (IOException e) {
      throw new IOException(
          e.getMessage() + "; build output: " + output.end.strip().replaceAll("\\s+", " "), e);
    }
  }

  /** Keeps the tail of a build's output. */
  private static final class Output extends BuildImageResultCallback {
    private static final int MOST = 600;
    private volatile String end = "";

    @Override
    public void onNext(BuildResponseItem item) {
      String text = end + Objects.requireNonNullElse(item.getStream(), "");
      end = text.substring(Math.max(0, text.length() - MOST));
      super.onNext(item);
    }
  }

  /** Each build of the server adds an image; keeps only the newest and those in use. */
  private static void removeOld(ContainerEngine engine, String name) throws IOException {
    var all = engine.ask(client -> client.listImagesCmd().withReferenceFilter(name).exec());
    // A user's image may have the same name, but not such a tag.
    String built = ".*" + Pattern.quote(name) + ":[0-9a-f]{" + TAG_DIGITS + "}";
    for (String tag :
        all.stream()
            .sorted(Comparator.comparingLong(one -> -one.getCreated()))
            .flatMap(one -> Stream.ofNullable(one.getRepoTags()).flatMap(Stream::of))
            .filter(one -> one.matches(built))
            .skip(KEPT)
            .toList()) {
      try {
        engine.run(client -> client.removeImageCmd(tag));
      } catch (IOException inUse) {
        LOG.debug("cannot remove the image {}: {}", tag, inUse.toString());
      }
    }
  }

  static boolean exists(ContainerEngine engine, String name) throws IOException {
    return engine.ask(client -> {
      try {
        return client.inspectImageCmd(name).exec() != null;
      } catch (NotFoundException _) {
        return false;
      }
    });
  }

  /** A hash of the jars, modules, Java version, and programs with their paths. */
  static String tag(Image image, String java) throws IOException {
    MessageDigest digest = sha256();
    String modules = String.join(",", image.modules());
    for (String part :
        List.of(FORM, java, modules, image.rehearsal().toString(), image.programs().toString())) {
      digest.update((part + "\n").getBytes(StandardCharsets.UTF_8));
    }
    for (List<Path> parts : List.of(image.jars(), image.programs())) {
      for (Path part : parts) {
        for (Path file : RootFileSystem.files(part)) {
          String name = part.getFileName() + "/" + part.relativize(file) + "\n";
          digest.update(name.getBytes(StandardCharsets.UTF_8));
          digest.update(Files.readAllBytes(file));
        }
      }
    }
    return HexFormat.of().formatHex(digest.digest()).substring(0, TAG_DIGITS);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM supports SHA-256", e);
    }
  }

  /**
   * The files of an image: a Java runtime and the server's jars, or its program, and the C library
   * with its loader. They are written as a build context, because importing a bare tar file through
   * the engine's API fails with "unexpected EOF".
   */
  record RootFileSystem(Image image, Path runtime) {
    /** A library that ldd resolved: {@code /lib/libc.so.6 (0x...)}, with or without arrow. */
    private static final Pattern FOUND = Pattern.compile("(/\\S+) \\(0x[0-9a-f]+\\)");

    private static final String DOCKERFILE = "FROM scratch\nCOPY root/ /\n";
    private static final String ROOT = "root";

    /** The second CDS archive, which only heaps over 32 GB need. */
    private static final String NOT_NEEDED = "classes_nocoops.jsa";

    private static final int EXECUTABLE = 0755;
    private static final int STICKY = 01777;

    /** Writes the files and a Dockerfile as a tar file, in an empty scratch folder. */
    static Path write(Image image, Path folder) throws IOException, InterruptedException {
      Path runtime = Files.createDirectories(folder.resolve("runtime")).resolve("java");
      Path own = Path.of(System.getProperty("java.home"));
      if (!image.modules().isEmpty() && Files.exists(own.resolve("bin", "jlink"))) {
        link(image, runtime);
      } else if (!image.modules().isEmpty()) {
        // A release's runtime has no jlink to make a smaller one.
        runtime = own;
      }
      Path tar = folder.resolve("image.tar");
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(tar));
          TarArchiveOutputStream archive = new TarArchiveOutputStream(out)) {
        archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        new RootFileSystem(image, runtime).write(archive);
      }
      return tar;
    }

    /** Runs jlink. A training run caches the JDK's classes too, so it needs no CDS archive. */
    private static void link(Image image, Path runtime) throws IOException, InterruptedException {
      List<String> words = new ArrayList<>();
      words.add(Path.of(System.getProperty("java.home"), "bin", "jlink").toString());
      words.addAll(List.of("--add-modules", String.join(",", image.modules())));
      words.addAll(List.of("--output", runtime.toString()));
      words.addAll(List.of("--strip-java-debug-attributes", "--no-header-files", "--no-man-pages"));
      if (image.rehearsal().isEmpty()) {
        words.add("--generate-cds-archive");
      }
      Program.run("", words);
    }

    private void write(TarArchiveOutputStream archive) throws IOException, InterruptedException {
      byte[] dockerfile = dockerfile(image).getBytes(StandardCharsets.UTF_8);
      TarArchiveEntry recipe = new TarArchiveEntry("Dockerfile");
      recipe.setSize(dockerfile.length);
      archive.putArchiveEntry(recipe);
      archive.write(dockerfile);
      archive.closeArchiveEntry();
      TarArchiveEntry temporary = new TarArchiveEntry(ROOT + "/tmp/");
      temporary.setMode(STICKY);
      archive.putArchiveEntry(temporary);
      archive.closeArchiveEntry();
      List<Path> own = Files.isDirectory(runtime) ? files(runtime) : List.of();
      for (Path file : own) {
        put(archive, file, Image.JAVA + "/" + runtime.relativize(file));
      }
      for (int i = 0; i < image.jars().size(); i++) {
        Path jar = image.jars().get(i);
        for (Path file : files(jar)) {
          put(archive, file, image.place(i) + (file.equals(jar) ? "" : "/" + jar.relativize(file)));
        }
      }
      for (Path program : image.programs()) {
        put(archive, program, program.toString());
      }
      for (String library : libraries(own)) {
        put(archive, Path.of(library), library);
      }
    }

    /** The training run uses the exec form, since the image has no shell. */
    static String dockerfile(Image image) {
      return image.rehearsal().isEmpty()
          ? DOCKERFILE
          : DOCKERFILE
              + image.rehearsal().stream()
                  .map(word -> '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                  .collect(Collectors.joining(", ", "RUN [", "]\n"));
    }

    /** All files below a folder, or the file itself. */
    static List<Path> files(Path folder) throws IOException {
      try (Stream<Path> tree = Files.walk(folder)) {
        return tree.filter(file -> Files.isRegularFile(file) && !file.endsWith(NOT_NEEDED))
            .sorted()
            .toList();
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }

    /** The host libraries that the programs and the Java runtime load. */
    private Set<String> libraries(List<Path> own) throws IOException, InterruptedException {
      List<String> words = new ArrayList<>(List.of("ldd"));
      own.stream()
          .map(Path::toString)
          .filter(name -> name.endsWith(".so") || name.endsWith("/bin/java"))
          .forEach(words::add);
      for (Path program : image.programs()) {
        if (ProgramFile.needsLoader(program)) {
          words.add(program.toString());
        }
      }
      if (words.size() == 1) {
        return Set.of();
      }
      return found(Program.run("", words), runtime.toString());
    }

    /** The libraries that {@code ldd} reports as found, except those below a folder. */
    static Set<String> found(String said, String except) {
      return FOUND
          .matcher(said)
          .results()
          .map(library -> library.group(1))
          .filter(library -> !library.startsWith(except))
          .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void put(TarArchiveOutputStream archive, Path file, String name)
        throws IOException {
      Path real = file.toRealPath();
      TarArchiveEntry entry = new TarArchiveEntry(ROOT + name);
      entry.setSize(Files.size(real));
      if (Files.isExecutable(real)) {
        entry.setMode(EXECUTABLE);
      }
      archive.putArchiveEntry(entry);
      Files.copy(real, archive);
      archive.closeArchiveEntry();
    }

    /** Reads a program's ELF headers. */
    static final class ProgramFile {
      private ProgramFile() {}

      /**
       * Whether the program names a dynamic loader; static ones, like etcd's official builds, do
       * not. Throws {@code IOException} for a script, since an image has no shell.
       */
      static boolean needsLoader(Path program) throws IOException {
        return ElfFiles.read(program, elf -> !elf.segmentsOfType(ElfSegment.PT_INTERP).isEmpty())
            .orElseThrow(() ->
                new IOException(
                    program
                        + " is not an ELF executable, and the image has no shell to run a script"));
      }
    }
  }
}
