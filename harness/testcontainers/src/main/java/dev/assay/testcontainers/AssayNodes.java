package dev.assay.testcontainers;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a static field that holds a container, or a collection of them, as the nodes of every
 * {@link dev.assay.junit.AssayTest} in its class. Clients use the first exposed port. Containers
 * that are not yet running are started before the tests and stopped afterwards.
 */
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NodesExtension.class)
public @interface AssayNodes {}
