package dev.assay.engine.define;

import dev.assay.cluster.docker.UsersContainers;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.RunOption;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.plugin.OwnServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options of a command or a Java test. The caller sets those that the user has given; the
 * others come from an earlier run, a description or the defaults. Not thread-safe.
 */
public final class RunRequest {

  /** The default run, but without faults. */
  public static final RunSpec DEFAULTS = RunSpec.of(RepeatCommand.DEFAULT_SYSTEM);

  private final Map<RunOption<?>, UnaryOperator<RunSpec>> given = new HashMap<>();

  public RunSpec.Own own = RunSpec.Own.NONE;
  public List<String> workloads = List.of();

  /** Kinds and groups of faults. */
  public List<String> faults = List.of();

  /** The folder of an earlier run to repeat. */
  public @Nullable Path from;

  /** A Java test's own server. */
  public @Nullable OwnServer server;

  /** The lease that a Java test states for its {@link #server}. */
  public @Nullable Duration lease;

  /** The nodes, if a Java test has started them; the settings then describe their servers. */
  public @Nullable UsersContainers containers;

  /** The command that repeats a Java test, without the seed. */
  public String rerun = "";

  /** Sets an option; null leaves it open. */
  public <T> void set(RunOption<T> option, @Nullable T value) {
    if (value == null) {
      given.remove(option);
    } else {
      given.put(option, run -> option.apply(run, value));
    }
  }

  public boolean has(RunOption<?> option) {
    return given.containsKey(option);
  }

  /** The base with the options that are {@linkplain #set set}. */
  public RunSpec over(RunSpec base) {
    RunSpec run = base;
    for (UnaryOperator<RunSpec> option : given.values()) {
      run = option.apply(run);
    }
    return run;
  }

  /** The settings that the user has given. */
  public Map<String, String> settings() {
    return over(DEFAULTS).settings();
  }

  /** The command of this name with the user's own parts and the options that are set. */
  public PastedCommand command(String name) {
    List<RunOption<?>> options = RunOption.all().stream().filter(this::has).toList();
    return RepeatCommand.command(name, over(DEFAULTS).withOwn(own), options);
  }

  /** One test per workload, ready to run here. Throws {@link UsageException} if invalid. */
  public List<TestDefinition> tests() throws IOException {
    return resolved().stream().map(Resolved::test).toList();
  }

  /** A test, and its relation to the run of {@link #from}; that is null without such a run. */
  public record Resolved(TestDefinition test, @Nullable Replay replay) {}

  /** Like {@link #tests}. */
  public List<Resolved> resolved() throws IOException {
    return new RequestResolver(this).tests();
  }

  /** The requested cluster, system and seeded bug, whichever workloads the system supports. */
  public RunSpec place() throws IOException {
    return place(List.of("none"), _ -> {});
  }

  /**
   * The same, for runs with these kinds and groups of faults. If only virtual time has a claimed
   * fault, the cluster is that, and {@code notice} gets the reason.
   */
  public RunSpec place(List<String> words, Consumer<String> notice) throws IOException {
    return new RequestResolver(this).place(words, notice);
  }
}
