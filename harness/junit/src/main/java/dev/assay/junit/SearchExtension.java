package dev.assay.junit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;

/** Runs the search of an {@link AssaySearch}. */
final class SearchExtension implements BeforeTestExecutionCallback {
  @Override
  public void beforeTestExecution(ExtensionContext context)
      throws IOException, InterruptedException {
    AssaySearch search =
        AnnotationSupport.findAnnotation(context.getTestMethod(), AssaySearch.class).orElseThrow();
    Duration limit = budget(search.timeBudget()).multipliedBy(2);
    List<String> command = new ArrayList<>(List.of("explore", "--out", search.out()));
    command.addAll(target(search, context));
    command.addAll(List.of("--time-budget", search.timeBudget()));
    command.addAll(List.of(search.options()));
    AssayCommand ended = AssayCommand.run(command, limit, context);
    if (ended.exitCode() != 0) {
      throw new AssertionFailedError(
          "assay explore exited with %d:%n%s".formatted(ended.exitCode(), ended.output()));
    }
  }

  private static List<String> target(AssaySearch search, ExtensionContext context)
      throws IOException {
    boolean ofClass = search.client() != void.class;
    if (ofClass == !search.file().isEmpty()) {
      throw new ExtensionConfigurationException("@AssaySearch takes either file or client");
    }
    if (ofClass) {
      return new Application(
              search.system(),
              search.client(),
              search.lease(),
              List.of(search.claims()),
              List.of(search.settings()))
          .options(Path.of(search.out()), context);
    }
    if (!(search.system() + search.lease()).isEmpty() || search.claims().length > 0) {
      throw new ExtensionConfigurationException(
          "@AssaySearch: system, lease and claims need client; a file has its own");
    }
    List<String> options = new ArrayList<>(List.of("--file", search.file()));
    Stream.of(search.settings()).forEach(it -> options.add("--set=" + it));
    return options;
  }

  private static Duration budget(String text) {
    if (!text.matches("[0-9]{1,9}[smh]")) {
      throw new ExtensionConfigurationException(
          "@AssaySearch: timeBudget must be a time such as 90s, 3m or 1h, not " + text);
    }
    return Duration.parse("PT" + text);
  }
}
