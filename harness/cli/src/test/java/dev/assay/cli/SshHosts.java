package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The hosts of {@code ssh-hosts.sh}, in a network that reaches nothing else. They see neither a
 * JDK, nor the checkout, nor a server program.
 */
final class SshHosts implements AutoCloseable {
  /** The start of a command of {@code host-traffic.py} on a host. */
  static final String TRAFFIC = "/usr/bin/python3 -IS /run/host-traffic.py ";

  /** Prints every rule, mount, cgroup, process and file that Assay must not leave behind. */
  private static final String LEFTOVERS =
      """
      find /sys/fs/cgroup -name "assay-net-$(stat -Lc %i /proc/self/ns/net)" 2>/dev/null
      sudo nft list tables | grep assay
      sudo iptables -t mangle -S | grep ASSAY
      grep '^assay' /proc/mounts
      for p in /proc/[0-9]*; do tr '\\0' ' ' <$p/cmdline; echo; done 2>/dev/null |
        grep '[.]assay/'
      find /tmp /dev/shm "$HOME" -mindepth 1 -path "$HOME/.assay" -prune -o -print |
        grep -v -e /bystander- -e /tmp/consul-test # Consul itself creates this
      true
      """;

  private final Path folder;
  private final Process holder;

  SshHosts(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    Path root = SourceTree.ofProject().root();
    List<String> words =
        new ArrayList<>(List.of("unshare -nmpf --kill-child --mount-proc sh".split(" ")));
    words.add(root.resolve("harness/cli/src/test/resources/servers/ssh-hosts.sh").toString());
    words.addAll(List.of(folder.toString(), System.getProperty("java.home"), "/usr/lib/jvm"));
    words.addAll(List.of(Program.path("etcd"), Program.path("consul"), root.toString()));
    Path log = folder.resolve("hosts.log");
    this.holder =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    var _ =
        Deadline.in(Duration.ofMinutes(1))
            .poll(() -> !holder.isAlive() || Files.readString(log).contains("ready"));
    assertThat(log).content().contains("ready");
  }

  /** The prefix of a command that runs in the hosts' network, with their {@code ssh}. */
  List<String> prefix() {
    String path = "PATH=" + folder.resolve("bin") + ":" + System.getenv("PATH");
    // As from a terminal: in a process group of its own, and with Ctrl-C enabled.
    String pid = Long.toString(holder.pid());
    return List.of("setsid", "nsenter", "-t", pid, "-n", "env", "--default-signal=INT", path);
  }

  /** Runs a command in the hosts' network, and returns its output. */
  String run(String input, String command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(prefix());
    words.addAll(List.of("sh", "-c", "PATH=$PATH:/usr/sbin; " + command));
    return Program.run(input, words);
  }

  /** Runs a script on a host as its user, without the network. */
  String on(String host, String script) throws IOException, InterruptedException {
    String pid = Long.toString(holder.pid());
    String pids = "--pid=/proc/" + pid + "/ns/pid_for_children";
    return Program.run(
        script, List.of("nsenter", "-t", pid, "-m", pids, "sh", folder + "/on-" + host));
  }

  /** How many SSH connections a host has accepted so far. */
  long logins(String host) throws IOException {
    return Files.readAllLines(folder.resolve(host + ".log")).stream()
        .filter(line -> line.startsWith("Accepted publickey"))
        .count();
  }

  String leftovers(String... hosts) throws IOException, InterruptedException {
    StringBuilder all = new StringBuilder();
    for (String host : hosts) {
      on(host, LEFTOVERS).lines().forEach(line -> all.append(host + ": " + line + "\n"));
    }
    return all.toString();
  }

  /** A host's home directory. */
  Path home(String host) {
    return folder.resolve(host);
  }

  @Override
  public void close() throws IOException {
    holder.getOutputStream().close();
    var _ = holder.onExit().orTimeout(30, TimeUnit.SECONDS).join();
  }
}
