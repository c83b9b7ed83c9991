package dev.assay.plugin.description;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Starts the nodes of a description, as processes or in containers. */
final class DescribedLauncher implements Launcher, Abilities.Containers {
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+[\\w.+-]*");

  private final Description description;
  private final NodeHooks hooks;
  private final String statedVersion;
  private final Map<Path, String> written = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, String> versions = new ConcurrentHashMap<>();

  /** {@code statedVersion} applies unless the description has a command for the version. */
  DescribedLauncher(Description description, NodeHooks hooks, String statedVersion) {
    this.statedVersion = statedVersion;
    this.description = description;
    this.hooks = hooks;
  }

  /** A file's nodes choose their own ports; the name then only indicates that they have links. */
  @Override
  public NodePorts ports() {
    OptionalInt client =
        description.isOfCommands() ? OptionalInt.empty() : OptionalInt.of(description.port);
    return new NodePorts(List.of(Placeholders.PEER), client, NodePorts.Reach.BY_PORT);
  }

  @Override
  public boolean inheritsEnvironment() {
    return true;
  }

  @Override
  public String version(Map<String, String> given) {
    return hooks.has("version")
        ? versions.computeIfAbsent(Map.copyOf(given), this::askVersion)
        : statedVersion;
  }

  private String askVersion(Map<String, String> given) {
    Hook hook = hooks.hook("version");
    try {
      Hook.Result result = hook.run(description.placeholders.global(given), hook.timeout());
      Arguments.refuse(result.status() != 0, description.name + ": " + result.text());
      // Some programs, such as java, print their version on stderr.
      boolean silent = result.output().isBlank();
      Matcher number = VERSION.matcher(silent ? result.shownErrors() : result.output());
      String shown = silent ? result.shownErrors() : result.shownOutput();
      return number.find()
          ? number.group().replaceFirst("\\.jar$", "")
          : "%.60s".formatted(shown.strip().lines().findFirst().orElse(""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  @Override
  public String missing(Map<String, String> given) {
    return description.programs.stream()
        .filter(program -> find(program).isEmpty())
        .map(program ->
            description.name + " needs the program " + program + ", which is not on the PATH")
        .findFirst()
        .orElse("");
  }

  private static Optional<Path> find(String program) {
    return new InstalledServer(program, "").find(Map.of());
  }

  @Override
  public Command command(NodePlan plan) {
    return start(plan, List.of("sh", "-c", description.command.orElseThrow()));
  }

  @Override
  public Optional<Image> image(Map<String, String> given) {
    if (description.image.isPresent() || description.programs.isEmpty()) {
      return description.image.map(
          image -> Image.existing(inFolder(image.fill(description.placeholders.global(given)))));
    }
    List<Path> programs = new ArrayList<>(List.of(Path.of("/bin/sh")));
    programs.addAll(programs());
    Image built =
        new Image("assay-" + description.name, false, List.of(), List.of(), programs, List.of());
    return missing(given).isEmpty() ? Optional.of(built) : Optional.empty();
  }

  /** A path begins with a dot or a slash, which no image's name does. */
  private String inFolder(String image) {
    return image.startsWith(".")
        ? description.placeholders.here().resolve(image).normalize().toString()
        : image;
  }

  @Override
  public boolean needsImage(Map<String, String> given) {
    return description.command.isEmpty() && description.image.isPresent();
  }

  @Override
  public List<Path> programs() {
    return description.programs.stream().flatMap(program -> find(program).stream()).toList();
  }

  @Override
  public Optional<Path> scriptFolder() {
    return description.command.isPresent() && description.arguments.isEmpty()
        ? Optional.of(description.placeholders.here())
        : Optional.empty();
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    if (scriptFolder().isEmpty()) {
      Map<String, String> values = hooks.values(plan);
      return start(plan, description.arguments.stream().map(word -> word.fill(values)).toList());
    }
    Command command = start(plan, List.of("/bin/sh", "-c", description.command.orElseThrow()));
    Map<String, String> environment = new TreeMap<>(command.environment());
    if (description.image.isEmpty()) {
      // A built image has the programs where this machine has them.
      environment.putIfAbsent("PATH", System.getenv("PATH") + ":/usr/sbin");
    }
    return new Command(command.words(), environment);
  }

  private Command start(NodePlan plan, List<String> words) {
    Map<String, String> values = hooks.values(plan);
    try {
      Files.createDirectories(plan.folder().resolve("data"));
      for (Map.Entry<String, Template> file : description.files.entrySet()) {
        write(plan.folder().resolve(file.getKey()), file.getValue().fill(values));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, String> environment = Placeholders.environment(values);
    description.environment.forEach((name, value) ->
        environment.put(
            name, plan.settings().getOrDefault(Description.VARIABLE + name, value.fill(values))));
    return new Command(words, environment);
  }

  /** Some servers keep state in their configuration, which a restart must not discard. */
  private void write(Path file, String text) throws IOException {
    if (!text.equals(written.get(file)) || !Files.exists(file)) {
      Files.createDirectories(file.resolveSibling(""));
      Files.deleteIfExists(file);
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      written.put(file, text);
    }
  }
}
