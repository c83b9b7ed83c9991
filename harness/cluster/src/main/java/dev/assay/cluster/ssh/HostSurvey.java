package dev.assay.cluster.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * What a shell finds on a host, before anything is copied.
 *
 * @param directory holds all that Assay writes there
 * @param sudo the command prefix that grants the capabilities for faults; empty if none is used
 * @param noRoot why {@code sudo} does not work, if it does not
 * @param bundles the checksums of the bundles that it has
 */
record HostSurvey(
    Host host,
    String address,
    int sshPort,
    Path directory,
    String sudo,
    String noRoot,
    Set<String> bundles) {
  private static final Duration LIMIT = Duration.ofSeconds(12);
  private static final int MOST_BYTES = 1 << 20;
  private static final String CAPABILITIES =
      "+net_admin,+net_raw,+sys_admin,+dac_override,+setpcap";

  /** The agent keeps the user's ids, so that all files belong to the user. */
  private static final String SUDO =
      "sudo -n setpriv --reuid=$(id -u) --regid=$(id -g) --init-groups"
          + " --securebits=+no_setuid_fixup --inh-caps=%1$s --ambient-caps=%1$s"
              .formatted(CAPABILITIES);

  /** The directory is named after the address, since hosts may share their home directory. */
  private static String script(String address) {
    return """
    set -- $SSH_CONNECTION; a=%s; d=$HOME/.assay/$a; echo; \
    echo "assay:address=$a"; echo "assay:port=$4"; echo "assay:directory=$d"; \
    echo "assay:machine=$(uname -sm)"; echo "assay:user=$(id -u)"; \
    for p in tar setsid; do command -v $p >/dev/null || echo "assay:missing=$p"; done; \
    echo assay:bundles=$(ls "$d/files" 2>/dev/null); \
    if [ "$(id -u)" = 0 ]; then echo "assay:sudo=root lacks CAP_SYS_ADMIN"; \
    elif ! command -v sudo >/dev/null; then echo "assay:sudo=sudo is not installed"; \
    elif ! e=$(%s true 2>&1 </dev/null); then echo "assay:sudo=sudo -n fails:" $e; fi; \
    echo assay:end=\
    """
        .formatted(address, SUDO);
  }

  static HostSurvey of(Host host) throws IOException, InterruptedException {
    Map<String, String> found = ask(host);
    String arch = System.getProperty("os.arch").replace("amd64", "x86_64");
    String machine = found.getOrDefault("machine", "");
    String address = found.getOrDefault("address", "");
    String directory = found.getOrDefault("directory", "");
    if (!machine.equals("Linux " + arch)) {
      throw host.problem("it runs " + machine + ", but Assay copies programs for Linux " + arch);
    }
    if (found.containsKey("missing")) {
      throw host.problem("the program " + found.get("missing") + " is missing: install it");
    }
    if (!address.matches("(?!127\\.)[\\d.]{7,15}")) {
      throw host.problem(
          "other hosts cannot reach it at '%s': give its IPv4 address with --hosts %s=ADDRESS"
              .formatted(address, host.name()));
    }
    if (!directory.matches("/[\\w./@+-]+")) {
      throw host.problem(
          "the path of Assay's directory may contain only letters, digits and ./@+-_: "
              + directory);
    }
    String port = found.getOrDefault("port", "");
    return new HostSurvey(
        host,
        address,
        port.matches("\\d{1,5}") ? Integer.parseInt(port) : 22,
        Path.of(directory),
        found.containsKey("sudo") ? "" : SUDO,
        "%.200s".formatted(found.getOrDefault("sudo", "")),
        Set.copyOf(List.of(found.getOrDefault("bundles", "").split(" ", -1))));
  }

  private static Map<String, String> ask(Host host) throws IOException, InterruptedException {
    String address = host.address().isEmpty() ? "$3" : host.address();
    Map<String, String> found = new TreeMap<>();
    try (Ssh ssh = Ssh.run(host, script(address))) {
      CompletableFuture<Boolean> late = ssh.killAfter(LIMIT);
      try (InputStream in = ssh.process().getInputStream()) {
        new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.matches("assay:\\w+=\\P{Cntrl}*"))
            .map(line -> line.split("[:=]", 3))
            .forEach(words -> found.put(words[1], words[2]));
      } catch (IOException _) {
        // It was killed at the deadline.
      }
      late.complete(false);
      if (!found.containsKey("end")) {
        String why = late.join() ? "no answer in " + LIMIT.toSeconds() + " s" : "no shell started";
        throw host.problem(ssh.failure(why) + " (try: ssh " + host.name() + " true)");
      }
    }
    return found;
  }
}
