package dev.assay.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a test that searches a described server or a class for bugs, with {@code assay explore} in
 * a process of its own. The method is called only if the search has no finding and has tested
 * enough to count; otherwise the test fails.
 *
 * <p>The property {@code assay.home} or the variable {@code ASSAY_HOME} must locate Assay.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Test
@ExtendWith(SearchExtension.class)
@ResourceLock(AssayTest.LOCK)
public @interface AssaySearch {
  /**
   * The path of a description file (docs/reference/description.md), relative to the working
   * directory.
   */
  String file() default "";

  /** Instead of a file, these are as in {@link AssayTest#client}. */
  Class<?> client() default void.class;

  String system() default "";

  String lease() default "";

  String[] claims() default {};

  /** Each {@code key=value}. */
  String[] settings() default {};

  /** How long the search runs: {@code 90s}, {@code 3m}, {@code 1h}. */
  String timeBudget();

  /** Further arguments of {@code assay explore}, such as {@code --max-findings=1}. */
  String[] options() default {};

  /** The output folder for searches. */
  String out() default "target/assay";
}
