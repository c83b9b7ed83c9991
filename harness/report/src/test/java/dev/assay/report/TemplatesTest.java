package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.report.text.Templates;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TemplatesTest {
  @Test
  void aValueKeepsItsLineBreaksAndShowsInvisibleCharactersByTheirCode() {
    assertThat(Templates.REPORT.render("parts/notes.jte", List.of("a\n  <b>\u202e", "c")))
        .isEqualTo("<p class=\"note\">a\n  &lt;b&gt;\\u202e</p><p class=\"note\">c</p>");
  }

  @Test
  void aTemplatesLineBreakIsASpaceOnlyBetweenLinesOfText() {
    assertThat(Templates.REPORT.render("page/messages.jte", "id"))
        .doesNotContain("\n", "> <", "  ")
        .contains(
            "<p class=\"note\">Time runs",
            "and purple marks a fault",
            "role=\"group\" aria-label=");
  }

  @Test
  void templatesAreFoundWhateverTheContextClassLoader() {
    Thread thread = Thread.currentThread();
    ClassLoader own = thread.getContextClassLoader();
    thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try {
      assertThat(new Templates("dev.assay.report").render("parts/command.jte", "run --seed  1"))
          .isEqualTo("run <span class=\"option\">--seed</span>  1");
    } finally {
      thread.setContextClassLoader(own);
    }
  }
}
