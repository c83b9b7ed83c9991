package dev.assay.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import dev.assay.core.run.Secrets;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Configures the log: Assay's messages from INFO up, and those of libraries from WARN up. It goes
 * to stderr until a run starts, and then to a file in each run's folder. {@code
 * -Dlogback.configurationFile=...} replaces this configuration. It is written in Java because
 * parsing XML would add a quarter of a second to every command.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_NORMAL_PRIORITY)
public final class RunLog extends ContextAwareBase implements Configurator {
  private static final String REPLACED = "logback.configurationFile";

  /** For {@link java.util.ServiceLoader}. */
  public RunLog() {}

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (System.getProperty(REPLACED) != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    context.getLogger("dev.assay").setLevel(Level.INFO);
    // These log every failed request, which the history has anyway.
    context.getLogger("org.apache.kafka").setLevel(Level.OFF);
    context.getLogger("org.mariadb").setLevel(Level.OFF);
    var _ = install(context);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Sends the log of the calling thread's group and its subgroups to this file, so that concurrent
   * runs have separate logs. Messages from threads of no run go to all files.
   */
  static synchronized void to(Path file) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      (installed() instanceof Lines lines ? lines : install(context)).open(file);
    }
  }

  /** Restricts a library's logging to errors. */
  public static void errorsOnly(String library) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      context.getLogger(library).setLevel(Level.ERROR);
    }
  }

  /** Keeps INFO off stderr, for a command whose first runs have no log file. */
  public static void warningsOnlyOnStderr() {
    if (installed() instanceof Lines lines) {
      lines.leastOnStderr = Level.WARN;
    }
  }

  /** Whether any run has a log file; until then the log is on stderr. */
  public static boolean inFile() {
    return installed() instanceof Lines lines && !lines.files.isEmpty();
  }

  private static @Nullable Appender<ILoggingEvent> installed() {
    return LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
        ? root.getAppender(Lines.NAME)
        : null;
  }

  private static Lines install(LoggerContext context) {
    Lines lines = new Lines();
    lines.setName(Lines.NAME);
    lines.setContext(context);
    lines.start();
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.detachAndStopAllAppenders();
    root.addAppender(lines);
    return lines;
  }

  /** Writes the time in UTC, level, thread, logger and message, and any exception. */
  private static final class Lines extends AppenderBase<ILoggingEvent> {
    private static final String NAME = "runs";

    /** Each run's log file by thread group; a new run in a group replaces the group's file. */
    private final Map<ThreadGroup, PrintStream> files = new ConcurrentHashMap<>();

    private volatile Level leastOnStderr = Level.INFO;

    /** A log that cannot be written does not end the run. */
    private synchronized void open(Path file) {
      try {
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        PrintStream log =
            new PrintStream(
                new FileOutputStream(file.toFile(), true), true, StandardCharsets.UTF_8);
        Optional.ofNullable(files.put(Thread.currentThread().getThreadGroup(), log))
            .ifPresent(PrintStream::close);
      } catch (IOException unwritable) {
        addError("cannot write " + file, unwritable);
      }
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (files.isEmpty() && !event.getLevel().isGreaterOrEqual(leastOnStderr)) {
        return;
      }
      IThrowableProxy thrown = event.getThrowableProxy();
      String line =
          "%s %-5s [%s] %s: %s%n%s"
              .formatted(
                  event.getInstant(),
                  event.getLevel(),
                  event.getThreadName(),
                  event.getLoggerName(),
                  Secrets.masked("" + event.getFormattedMessage()),
                  thrown == null ? "" : Secrets.masked(ThrowableProxyUtil.asString(thrown)));
      targets(Thread.currentThread().getThreadGroup()).forEach(log -> log.print(line));
    }

    private Collection<PrintStream> targets(@Nullable ThreadGroup group) {
      if (group == null) {
        return files.isEmpty() ? List.of(System.err) : files.values();
      }
      PrintStream own = files.get(group);
      return own == null ? targets(group.getParent()) : List.of(own);
    }
  }
}
