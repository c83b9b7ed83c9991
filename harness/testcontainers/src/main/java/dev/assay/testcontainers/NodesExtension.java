package dev.assay.testcontainers;

import dev.assay.cluster.docker.UsersContainers;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.testcontainers.containers.GenericContainer;

/** Starts the containers of {@link AssayNodes}, and stores them for {@code AssayTest}. */
final class NodesExtension implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    List<GenericContainer<?>> nodes = new ArrayList<>();
    for (Field field :
        AnnotationSupport.findAnnotatedFields(context.getRequiredTestClass(), AssayNodes.class)) {
      Object value =
          ModifierSupport.isStatic(field)
              ? ReflectionSupport.tryToReadFieldValue(field, null).get()
              : null;
      for (Object one :
          value instanceof Collection<?> many && !many.isEmpty()
              ? many
              : Collections.singleton(value)) {
        if (!(one instanceof GenericContainer<?> container)) {
          throw new ExtensionConfigurationException(
              "@AssayNodes "
                  + field.getName()
                  + " must be static, and hold a container or a collection of them");
        }
        nodes.add(container);
      }
    }
    if (!nodes.isEmpty()) {
      StartedNodes started = new StartedNodes(nodes);
      ExtensionContext.Store store = context.getStore(ExtensionContext.Namespace.GLOBAL);
      store.put(StartedNodes.class, started);
      store.put(UsersContainers.class, started.start());
    }
  }
}
