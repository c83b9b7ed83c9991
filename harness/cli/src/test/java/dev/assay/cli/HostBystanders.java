package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Other programs of the same user on the {@link SshHosts}. Each keeps one socket to another host
 * and one file open, and stops for good after a signal, a reset or one lost datagram.
 */
final class HostBystanders {
  /** Among the ports of Assay's probes, which rules must not take for their own. */
  static final int PORT = 61_100;

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final SshHosts hosts;
  private final List<Path> logs = new ArrayList<>();

  HostBystanders(SshHosts hosts) throws IOException, InterruptedException {
    this.hosts = hosts;
    for (int host = 1; host <= 4; host++) {
      var _ = hosts.on("h" + host, SshHosts.TRAFFIC + "serve " + PORT);
    }
    for (int host = 1; host <= 3; host++) {
      talk("h" + host, host % 3 + 1, "tcp");
      talk("h" + host, host % 3 + 1, "udp");
    }
    // On h4 a partition stalls all programs, but their connections must survive.
    talk("h4", 1, "tcp");
  }

  private void talk(String from, int to, String protocol) throws IOException, InterruptedException {
    String log = "bystander-" + protocol;
    String command = SshHosts.TRAFFIC + "talk 10.45.0.1" + to + " " + PORT + " " + protocol;
    var _ = hosts.on(from, "exec >" + log + " 2>&1; setsid " + command + " &");
    logs.add(hosts.home(from).resolve(log));
  }

  void assertUnharmed() throws IOException, InterruptedException {
    assertFasterThan(Long.MAX_VALUE);
  }

  /** Waits until each has begun and ended an exchange that a delay of this length did not hold. */
  void assertFasterThan(long millis) throws IOException, InterruptedException {
    for (Path log : logs) {
      int begun = exchanges(log).size() + 1;
      Deadline.Condition continues =
          () -> exchanges(log).stream().skip(begun).anyMatch(took -> took < millis);
      assertThat(Deadline.in(LIMIT).poll(continues)).as("%s continues", log).isTrue();
      assertThat(log.resolveSibling("bystander-signals")).doesNotExist();
    }
  }

  /** The milliseconds of each exchange. Fails unless the file has all of them, and no error. */
  private static List<Long> exchanges(Path log) throws IOException {
    String text = Files.readString(log);
    List<Long> millis = new ArrayList<>();
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      String number = (millis.size() + 1) + " ";
      if (!line.startsWith(number)) {
        throw new AssertionError(log + " has " + text.substring(text.indexOf(line)));
      }
      millis.add(Long.parseLong(line.substring(number.length())));
    }
    return millis;
  }
}
