package dev.assay.cluster.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@link FakeServer} as servers that do not stay in the process that they are started as. */
final class LeftServer extends FakeSystem {
  /** A daemon of the old school, which forks twice and writes a title over its environment. */
  private static final String TITLED =
      """
      use POSIX; use IO::Socket::INET;
      fork and exit 0; POSIX::setsid(); fork and exit 0; chdir "/"; $0 = "titled";
      open STDIN, "</dev/null"; open STDOUT, ">/dev/null"; open STDERR, ">/dev/null";
      my $listener = IO::Socket::INET->new(
        LocalAddr => "127.0.0.1", LocalPort => $ARGV[0], Listen => 9, ReuseAddr => 1) or exit 1;
      while (my $client = $listener->accept) {
        read $client, my $word, 4;
        print $client "Mode: standalone\\n";
        close $client;
      }
      """;

  /** How it leaves. */
  enum Way {
    /** What was started ends at once; the server has a session of its own. */
    DAEMON("setsid \"$@\" </dev/null >/dev/null 2>&1 & exit 0"),
    /** As a start script that returns when the server listens. */
    SCRIPT("setsid \"$@\" >log 2>&1 & until grep -q listening log; do sleep 0.1; done; exit 0"),
    /** What was started stays, and the server has a session of its own. */
    WRAPPER("setsid \"$@\" & wait"),
    /** As a daemon, and nothing is left of its environment. */
    TITLED_DAEMON("exec perl -e '" + TITLED + "' \"$8\""),
    /** The same, started by a script that is still running when the server first responds. */
    TITLED_SCRIPT("perl -e '" + TITLED + "' \"$8\"; exec sleep 0.5");

    private final String script;

    Way(String script) {
      this.script = script;
    }
  }

  private final Way way;
  private volatile int port;

  LeftServer(Way way) {
    this.way = way;
  }

  boolean needsPerl() {
    return way == Way.TITLED_DAEMON || way == Way.TITLED_SCRIPT;
  }

  /** Where its only node listens, once that was started. */
  int port() {
    return port;
  }

  @Override
  public Command command(NodePlan plan) {
    port = plan.clientPort();
    List<String> words = new ArrayList<>(List.of("sh", "-c", way.script, "sh"));
    words.addAll(super.command(plan).words());
    return new Command(words, Map.of());
  }
}
