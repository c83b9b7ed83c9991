package dev.assay.junit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Creates one test per seed. Invalid attributes are reported once, before any run. Only {@link
 * SeededTest} needs the rest of Assay on the class path.
 */
final class AssayExtension implements TestTemplateInvocationContextProvider {
  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return annotation(context).isPresent();
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    AssayTest test = annotation(context).orElseThrow();
    Seeds seeds;
    try {
      seeds = Seeds.of(test, context);
    } catch (IllegalArgumentException wrong) {
      throw Environment.invalid(wrong, context);
    }
    if (test.client() != void.class) {
      return seeds.all().stream().map(seed -> new ApplicationRun(test, seed, seeds.again()));
    }
    // Each test holds its system's class loader, which must be released when the test ends.
    List<TestTemplateInvocationContext> waiting = SeededTest.all(test, seeds, context);
    return Stream.generate(waiting::removeFirst).limit(waiting.size());
  }

  private static Optional<AssayTest> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getTestMethod(), AssayTest.class);
  }
}
