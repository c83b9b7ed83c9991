package dev.assay.server.runtime;

import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.Optional;

/**
 * The server's entry point: {@code Main zoo.cfg}, or options. It prints a line when it starts or
 * stops serving. Exit codes: 64 wrong usage or configuration, 66 unreadable configuration, 73
 * unwritable data directory, 75 port in use, 70 corrupt files or an internal failure.
 */
public final class Main {
  private static final int FAULT = 70;

  private Main() {}

  public static void main(String[] arguments) {
    // Netty would record stack traces for some buffers. In-process tests leave that on.
    System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
    int exitCode = FAULT;
    try {
      exitCode = run(List.of(arguments));
    } catch (StartFailure e) {
      System.err.println(e.getMessage());
      exitCode = e.exitCode();
    } catch (RuntimeException | Error fault) {
      System.err.println("internal server error: " + fault);
    }
    if (exitCode != 0) {
      System.exit(exitCode);
    }
  }

  /** Runs until the server ends, and returns the exit code. */
  private static int run(List<String> arguments) {
    if (arguments.contains("--help") || arguments.contains("-h")) {
      System.out.print(Options.HELP);
      return 0;
    }
    ServerConfig config = Options.parse(arguments, System.getProperties());
    config.warnings().forEach(warning -> System.err.println("warning: " + warning));
    if (!config.unlikeZooKeeper().isEmpty()) {
      System.out.println("defaults that differ from ZooKeeper's: " + config.unlikeZooKeeper());
    }
    config.core().bugs().forEach(Main::banner);
    ServerProcess process = ServerProcess.start(config, System.out::println);
    System.out.printf(
        "node %d listens for clients on %s%n",
        config.node(), new Address(config.client().host(), process.clientPort()));
    Thread atTheEnd = new Thread(process::close, "shutdown");
    Runtime.getRuntime().addShutdownHook(atTheEnd);
    Optional<String> fault = process.ended().join();
    fault.ifPresent(reason -> System.err.println("the server has stopped: " + reason));
    return fault.isPresent() ? FAULT : 0;
  }

  private static void banner(SeededBug bug) {
    String line = "*".repeat(72);
    System.err.println(line);
    System.err.printf("* SEEDED BUG ON: %s%n* %s%n", bug.word(), bug.change());
    System.err.printf("* This server deliberately breaks the guarantee \"%s\".%n", bug.promise());
    System.err.println(line);
  }
}
