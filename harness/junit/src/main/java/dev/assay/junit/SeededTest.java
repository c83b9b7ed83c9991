package dev.assay.junit;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * One test: executes the run of one seed under {@code out}, then passes it to the test method.
 * {@code again} followed by a seed is the command to repeat the test.
 */
record SeededTest(AssayTest test, TestDefinition definition, Path out, String again)
    implements TestTemplateInvocationContext, BeforeTestExecutionCallback, ParameterResolver {
  private static final Namespace RUNS = Namespace.create(SeededTest.class);

  /** One for each seed and workload. */
  static List<TestTemplateInvocationContext> all(
      AssayTest test, Seeds seeds, ExtensionContext context) {
    // The Testcontainers module stores the containers here.
    UsersContainers declared =
        context.getStore(Namespace.GLOBAL).get(UsersContainers.class, UsersContainers.class);
    List<TestTemplateInvocationContext> all = new ArrayList<>();
    try {
      Requests requests = Requests.of(test, seeds.again());
      for (long seed : seeds.all()) {
        RunRequest request = requests.request(seed);
        request.containers = declared;
        for (TestDefinition definition : request.tests()) {
          all.add(new SeededTest(test, definition, Path.of(test.out()), seeds.again()));
        }
      }
      return all;
    } catch (UsageException wrong) {
      throw Environment.invalid(wrong, context);
    } catch (EnvironmentException lacking) {
      throw Environment.absent(lacking, context);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public String getDisplayName(int index) {
    return "[" + index + "] seed " + definition.spec().seed();
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    return List.of(this);
  }

  @Override
  public void beforeTestExecution(ExtensionContext context) throws Exception {
    RunResult checked = run(context);
    AssayRun run = new AssayRun(checked);
    context.getStore(RUNS).put(AssayRun.class, run);
    Judgement judgement = checked.judgement();
    String verdict = judgement.verdict().word();
    String seed = Long.toString(checked.spec().seed());
    String report = run.report().toAbsolutePath().toString();
    System.err.println(
        "%s: seed %s: %s Report: %s".formatted(verdict, seed, judgement.reason(), report));
    context.publishReportEntry(Map.of("seed", seed, "verdict", verdict, "report", report));
    if (judgement.verdict() == Verdict.INVALID) {
      throw new AssertionFailedError(explain("INVALID: ", checked, report));
    }
    if (judgement.verdict() != Verdict.VALID) {
      String why = explain("unknown (the check was inconclusive): ", checked, report);
      if (test.unknown() == WhenUnknown.ABORT) {
        throw new TestAbortedException(why);
      }
      throw new AssertionFailedError(why);
    }
  }

  private RunResult run(ExtensionContext context) throws Exception {
    try {
      return definition.run(out, System.err::println);
    } catch (NotStartedException silent) {
      throw new AssertionFailedError(silent.getMessage(), silent);
    } catch (EnvironmentException lacking) {
      throw Environment.absent(lacking, context);
    } catch (InterruptedRunException interrupted) {
      throw new TestAbortedException("the run was interrupted", interrupted);
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == AssayRun.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    AssayRun run = context.getStore(RUNS).get(AssayRun.class, AssayRun.class);
    if (run == null) {
      throw new ParameterResolutionException(
          "the run is not available yet: it starts after the @BeforeEach methods");
    }
    return run;
  }

  /** The guarantees that decided the verdict, and how to repeat the run. */
  private String explain(String head, RunResult checked, String report) {
    Judgement judgement = checked.judgement();
    List<String> lines = new ArrayList<>();
    lines.add(head + judgement.reason());
    if (!checked.spec().bug().isEmpty()) {
      lines.add("  the seeded bug " + checked.spec().bug() + " is enabled");
    }
    for (Guarantee guarantee : ReportOrder.withoutRepeats(judgement.guarantees())) {
      if (guarantee.verdict() == judgement.verdict()) {
        boolean said = guarantee.reason().equals(judgement.reason());
        lines.add("  " + guarantee.name() + (said ? "" : ": " + guarantee.reason()));
        guarantee.story().forEach(sentence -> lines.add("      " + sentence));
      }
    }
    lines.add("  seed:   " + checked.spec().seed());
    lines.add("  faults: " + faults(judgement));
    lines.add("  report: " + report);
    lines.add("  again:  " + again + checked.spec().seed());
    if (checked.rerun().isEmpty()) {
      lines.add("  or:     " + checked.repeatCommand());
    }
    return String.join(System.lineSeparator(), lines);
  }

  private static String faults(Judgement judgement) {
    List<String> kinds = judgement.kindsProven();
    return "%d asked, %d proven%s"
        .formatted(
            judgement.faultsBegun(),
            judgement.faultsProven(),
            kinds.isEmpty() ? "" : " (" + String.join(", ", kinds) + ")");
  }
}
