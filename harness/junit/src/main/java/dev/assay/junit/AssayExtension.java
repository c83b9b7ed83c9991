package dev.assay.junit;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Creates one test per seed. Invalid attributes are reported once, before any run. */
final class AssayExtension implements TestTemplateInvocationContextProvider {
  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return annotation(context).isPresent();
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    AssayTest test = annotation(context).orElseThrow();
    try {
      // Each test holds its system's class loader, which must be released when the test ends.
      List<TestTemplateInvocationContext> waiting = seeded(test, context);
      return Stream.generate(waiting::removeFirst).limit(waiting.size());
    } catch (UsageException wrong) {
      Method method = context.getRequiredTestMethod();
      throw new ExtensionConfigurationException(
          "@AssayTest %s.%s: %s"
              .formatted(
                  method.getDeclaringClass().getSimpleName(), method.getName(), wrong.getMessage()),
          wrong);
    } catch (EnvironmentException lacking) {
      throw Environment.absent(lacking, context);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<TestTemplateInvocationContext> seeded(
      AssayTest test, ExtensionContext context) throws IOException {
    Requests requests = Requests.of(test, context);
    // The Testcontainers module stores the containers here.
    UsersContainers declared =
        context
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .get(UsersContainers.class, UsersContainers.class);
    List<TestTemplateInvocationContext> all = new ArrayList<>();
    for (long seed : requests.seeds()) {
      RunRequest request = requests.request(seed);
      request.containers = declared;
      for (TestDefinition definition : request.tests()) {
        all.add(new SeededTest(test, definition, Path.of(test.out()), requests.again()));
      }
    }
    return all;
  }

  private static Optional<AssayTest> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getTestMethod(), AssayTest.class);
  }
}
