package dev.assay.plugin.app;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The habits of applications that the annotated class must withstand. Assay then tests them. */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Supports {
  Habit[] value();

  enum Habit {
    /** The thread is interrupted while it acquires or releases. */
    CANCELLATION,
    /** A holder acquires again, or takes the read lock and then gives up the write lock. */
    REENTRANCY,
    /** Several threads use one instance, with the same names and with different ones. */
    SHARING,
    /** The instance has several connections, of which one may be slow. */
    POOL
  }
}
