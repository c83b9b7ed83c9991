package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Privileges;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * What a shell finds on a host, before anything is copied.
 *
 * @param master the connection, which stays open for the caller to use and close
 * @param directory holds all that Assay writes there
 * @param sudo the command prefix that grants the capabilities for faults; empty if none is used
 * @param noRoot why {@code sudo} does not work, if it does not
 * @param bundles the checksums of the bundles that it has
 */
record HostSurvey(
    SshMaster master,
    String address,
    int sshPort,
    Path directory,
    String sudo,
    String noRoot,
    Set<String> bundles) {
  private static final Duration LIMIT = Duration.ofSeconds(12);
  private static final String END = "assay:end=\n";

  /** The agent keeps the user's ids, so that all files belong to the user. */
  private static final String SUDO =
      "sudo -n setpriv --reuid=$(id -u) --regid=$(id -g) --init-groups "
          + String.join(" ", Privileges.GRANT);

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
    elif ! e=$(%s setpriv %s true 2>&1 </dev/null); \
    then echo "assay:sudo=sudo -n fails:" $e; fi; \
    echo assay:end=\
    """
        .formatted(address, SUDO, String.join(" ", Privileges.DROP));
  }

  Host host() {
    return master.host;
  }

  static HostSurvey of(Host host) throws IOException, InterruptedException {
    SshMaster master = new SshMaster(host);
    try {
      Deadline deadline = Deadline.in(LIMIT);
      if (!master.connects(deadline)) {
        throw noShell(host, master.ssh, deadline.passed());
      }
      try (Ssh shell = master.run(script(host.address().isEmpty() ? "$3" : host.address()))) {
        return parse(master, ask(host, shell));
      }
    } catch (IOException | InterruptedException e) {
      master.close();
      throw e;
    }
  }

  private static HostSurvey parse(SshMaster master, Map<String, String> found) throws IOException {
    Host host = master.host;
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
        master,
        address,
        port.matches("\\d{1,5}") ? Integer.parseInt(port) : 22,
        Path.of(directory),
        found.containsKey("sudo") ? "" : SUDO,
        "%.200s".formatted(found.getOrDefault("sudo", "")),
        Set.copyOf(List.of(found.getOrDefault("bundles", "").split(" ", -1))));
  }

  /** A plain {@code ssh} may succeed only through a prompt or the user's shared connection. */
  private static IOException noShell(Host host, Ssh ssh, boolean late) throws InterruptedException {
    String why = late ? "no answer in " + LIMIT.toSeconds() + " s" : "no shell started";
    return host.problem(
        "%s (try: ssh -oBatchMode=yes -oControlPath=none %s true)"
            .formatted(ssh.failure(why), host.name()));
  }

  private static Map<String, String> ask(Host host, Ssh ssh)
      throws IOException, InterruptedException {
    CompletableFuture<Boolean> late = ssh.killAfter(LIMIT);
    Optional<String> output = ssh.readThrough(END);
    // The session must end before the next begins, since the server may allow only one.
    var _ = ssh.process().waitFor(LIMIT);
    late.complete(false);
    if (output.isEmpty()) {
      throw noShell(host, ssh, late.join());
    }
    Map<String, String> found = new TreeMap<>();
    output
        .get()
        .lines()
        .filter(line -> line.matches("assay:\\w+=\\P{Cntrl}*"))
        .map(line -> line.split("[:=]", 3))
        .forEach(words -> found.put(words[1], words[2]));
    return found;
  }
}
