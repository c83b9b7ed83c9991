package dev.assay.virtual.cluster;

import dev.assay.core.run.JvmFlags;
import dev.assay.core.run.RunDescription;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.virtual.linux.DescriptionFolder;
import dev.assay.virtual.linux.ImageRoot;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.RootFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What every hosted process sees of its surroundings: addresses, paths, system files and the
 * environment. None of it depends on the run's folder or on the user.
 */
public final class Layout {
  /** The name of the guest that runs client programs and hooks. */
  static final String HELPERS = "assay";

  static final String SUBNET = "10.77.0.";
  static final int FIRST_HOST = 10;
  static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";

  final NodeJvms jvms;
  private final Path nodes;
  private final Map<String, String> environment;

  /** The description, unless there is none or its folder is one that guests have anyway. */
  private final Optional<Path> file;

  Layout(Path nodes, Map<String, String> environment, Optional<Path> description) {
    this(nodes, environment, description, NodeJvms.USUAL);
  }

  Layout(Path nodes, Map<String, String> environment, Optional<Path> description, NodeJvms jvms) {
    this.jvms = jvms;
    this.nodes = nodes;
    this.environment = environment;
    this.file =
        description
            .map(each -> each.toAbsolutePath().normalize())
            .filter(each ->
                each.getNameCount() > 2 || (each.getNameCount() == 2 && !each.startsWith("/tmp")));
  }

  /** The environment of all hosted programs, to which a description adds its own variables. */
  public static Map<String, String> environment() {
    Map<String, String> all = new TreeMap<>();
    RunDescription.INHERITED.forEach(name -> all.compute(name, (_, _) -> System.getenv(name)));
    all.putAll(Map.of("HOME", "/tmp", "USER", HELPERS, "LANG", "C.UTF-8", "TZ", "UTC"));
    all.putAll(forRepeatability());
    return all;
  }

  /** The variables that programs in images get too. */
  static Map<String, String> forRepeatability() {
    return Map.of(
        JAVA_OPTIONS,
        javaOptions(),
        "PYTHONDONTWRITEBYTECODE",
        "1",
        // Hides the processor's own random numbers, RDRAND and RDSEED.
        "OPENSSL_ia32cap",
        "~0x4000000000000000:~0x40000");
  }

  /** A compiler thread runs to its end at once, so the optimising compiler never pays off. */
  static String javaOptions() {
    return String.join(" ", JvmFlags.of("quick", "sandboxed", "cryptography"));
  }

  static int ip(int host) {
    return 10 << 24 | 77 << 16 | host;
  }

  /** Replaces the real paths of the nodes' folders and the description's with the fixed ones. */
  String fixed(String text) {
    String own = text.replace(nodes.toString(), RootFolder.NODES);
    String here = file.map(each -> each.resolveSibling("").toString()).orElse("");
    return here.isEmpty() || !own.contains(here)
        ? own
        : own.replaceAll(
            "(?<![\\w./-])" + Pattern.quote(here) + "(?![\\w.@+-])", DescriptionFolder.HERE);
  }

  Command fixed(Command command) {
    Map<String, String> variables = new TreeMap<>(command.environment());
    variables.replaceAll((_, value) -> fixed(value));
    return new Command(command.words().stream().map(this::fixed).toList(), variables);
  }

  /**
   * The command as a guest executes it. Each {@code execve} costs milliseconds, so this does the
   * work of a leading {@code env}.
   */
  Command hosted(List<String> words, Map<String, String> variables) {
    Map<String, String> all = new TreeMap<>(environment);
    variables.forEach((name, value) -> all.put(name, fixed(value)));
    List<String> rest = new ArrayList<>(words.stream().map(this::fixed).toList());
    if (rest.getFirst().equals("env")) {
      rest.removeFirst();
      while (rest.size() > 1 && rest.getFirst().matches("(?s)\\w+=.*")) {
        String[] variable = rest.removeFirst().split("=", 2);
        all.put(variable[0], variable[1]);
      }
    }
    if (rest.getFirst().equals("sh")) {
      rest.set(0, "/bin/sh");
    } else {
      // It searches the PATH, and reports a missing program as a shell does.
      rest.addFirst("/usr/bin/env");
    }
    return new Command(rest, all);
  }

  /** The files of {@code /sys}: one processor, no huge pages, and the interfaces' folders. */
  private static Map<String, String> hardware() {
    Map<String, String> files = new TreeMap<>();
    String processors = "/sys/devices/system/cpu/";
    for (String name : List.of("online", "possible", "present", "kernel_max")) {
      files.put(processors + name, "0\n");
    }
    for (String name :
        List.of("core_id", "physical_package_id", "thread_siblings_list", "core_siblings_list")) {
      files.put(processors + "cpu0/topology/" + name, "0\n");
    }
    files.put("/sys/kernel/mm/transparent_hugepage/enabled", "always madvise [never]\n");
    files.put("/sys/class/net/lo/type", "772\n");
    files.put("/sys/class/net/eth0/type", "1\n");
    return files;
  }

  /**
   * The guests' files.
   *
   * @param guests the names of all guests but the helpers', in the order of their addresses
   * @param named the texts whose paths below {@code /tmp} the guests need
   */
  RootFolder root(List<String> guests, Map<String, GuestImage> images, List<String> named)
      throws IOException {
    List<String> texts =
        Stream.concat(named.stream(), environment.values().stream())
            .map(text -> text.replace(nodes.toString(), ""))
            .toList();
    Set<Path> shared = NeededTemporaries.of(texts, file.map(Path::getParent), nodes);
    StringBuilder hosts =
        new StringBuilder(
            "127.0.0.1 localhost\n::1 localhost ip6-localhost\n" + SUBNET + "1 " + HELPERS + "\n");
    for (String guest : guests) {
      GuestImage image = images.get(guest);
      // A service may have the name of another node.
      String names = image == null ? guest : String.join(" ", image.container.names());
      hosts.append(SUBNET + (FIRST_HOST + guests.indexOf(guest) + 1) + " " + names + "\n");
    }
    Map<String, ImageRoot> roots = new TreeMap<>();
    images.forEach((guest, image) -> roots.put(guest, image.root()));
    Map<String, String> files = new TreeMap<>();
    files.put("/etc/hosts", hosts.toString());
    files.put("/etc/resolv.conf", "nameserver 127.0.0.1\n");
    files.put("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n");
    files.put("/etc/passwd", "%s:x:%s:%<s::/tmp:/bin/sh\n".formatted(HELPERS, Namespaces.USER));
    files.put("/etc/group", "%s:x:%s:\n".formatted(HELPERS, Namespaces.USER));
    files.putAll(hardware());
    DescriptionFolder description =
        file.isEmpty()
            ? null
            : new DescriptionFolder(
                file.get().resolveSibling("").toRealPath(),
                new String(Files.readAllBytes(file.get()), StandardCharsets.UTF_8));
    return new RootFolder(
        nodes, nodes.resolveSibling("tmp"), shared, files, description, jvms.archive(), roots);
  }
}
