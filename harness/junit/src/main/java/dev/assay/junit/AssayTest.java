package dev.assay.junit;

import dev.assay.plugin.OwnServer;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a test that executes a run: it starts servers, drives clients while injecting faults, and
 * checks the recorded history. There is one test per seed. If a guarantee is violated, the test
 * fails without calling the method; otherwise the method is called, and may take an {@link
 * AssayRun}.
 *
 * <p>The attributes are the options of {@code assay run}; empty or 0 selects its default. Runs in
 * one JVM never execute concurrently.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(AssayExtension.class)
@ResourceLock(AssayTest.LOCK)
public @interface AssayTest {
  /** The name of the JUnit resource lock. */
  String LOCK = "dev.assay.junit.run";

  /** Your own server class, with a no-argument constructor. {@code OwnServer} means none. */
  Class<? extends OwnServer> server() default OwnServer.class;

  /**
   * Your code that uses the {@link #system}: a class that implements a job of {@code
   * dev.assay.plugin.app}, such as {@code Locks}. Assay then runs in a process of its own, so the
   * method can take no {@link AssayRun}.
   */
  Class<?> client() default void.class;

  /**
   * How long a lease or session lasts, such as {@code 3s}. For a {@link #client}, the default is 2
   * s. For a {@link #server}, it overrides {@link OwnServer#lease}.
   */
  String lease() default "";

  /** A {@link #client}'s other claims, such as {@code loss-noticed-within=1s}. */
  String[] claims() default {};

  /**
   * The path of a description file (docs/reference/description.md), relative to the working
   * directory.
   */
  String file() default "";

  /** A built-in system: {@code reference}, {@code zookeeper}, {@code etcd}, {@code redis}. */
  String system() default "";

  /** A value of {@code --cluster}, such as {@code process} or {@code virtual}. */
  String cluster() default "";

  int nodes() default 0;

  String workload() default "";

  /** Fault kinds and groups, or {@code none}. */
  String[] faults() default {};

  int concurrency() default 0;

  /** Operations per second across all clients; 0 for a closed loop. */
  double rate() default 0;

  /** How long clients run: {@code 500ms}, {@code 30s}, {@code 5m}. */
  String timeLimit() default "";

  /** How long each fault lasts: a time, or a range such as {@code 2s-8s}. */
  String faultDuration() default "";

  /** The time between two faults, or a range. */
  String faultInterval() default "";

  /**
   * The seeds, one test each; if empty, {@link #runs} random seeds are drawn. The property {@code
   * assay.seeds} ({@code 7,8}) overrides both.
   */
  long[] seeds() default {};

  /** The number of random seeds. */
  int runs() default 1;

  /** A seeded bug of the reference server. */
  String bug() default "";

  /** Settings of the server or the {@link #client}, each {@code key=value}. */
  String[] settings() default {};

  /** The output folder for runs. */
  String out() default "target/assay";

  /** The test's outcome when the verdict is unknown. */
  WhenUnknown unknown() default WhenUnknown.FAIL;
}
