package dev.assay.report.text;

import gg.jte.Content;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.TemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Renders the jte templates of a module's {@code src/main/jte}, which the build compiles into the
 * packages of the same names. Text can never become markup: jte escapes it, and invisible
 * characters are shown by their code.
 *
 * <p>A template's line breaks and indentation are not output, so that they put no space between
 * inline elements. Only a break between two lines of plain text is a space. A space beside a tag or
 * an expression must therefore be on the same line as it.
 */
public final class Templates {
  /** The templates of this module. */
  public static final Templates REPORT = new Templates("dev.assay.report");

  private static final Pattern BREAK_IN_TEXT = Pattern.compile("(?<=[^>\\s])\\R *(?=[^<\\s])");
  private static final Pattern BREAK = Pattern.compile("\\R *");

  /** The constant parts of templates, each without its line breaks. */
  private static final Map<String, String> JOINED = new ConcurrentHashMap<>();

  private final TemplateEngine engine;

  /** {@code root} is the {@code packageName} of the module's jte plugin. */
  public Templates(String root) {
    // jte takes the context class loader, which may be that of a system or of a user's test.
    Thread thread = Thread.currentThread();
    ClassLoader callers = thread.getContextClassLoader();
    thread.setContextClassLoader(Templates.class.getClassLoader());
    try {
      engine = TemplateEngine.createPrecompiled(null, ContentType.Html, null, root);
    } finally {
      thread.setContextClassLoader(callers);
    }
  }

  /** The HTML of a template whose only parameter is {@code model}. */
  public String render(String name, Object model) {
    StringOutput html = new StringOutput();
    engine.render(name, model, new JoiningOutput(html));
    return html.toString();
  }

  /** The same, with the template's line breaks. */
  public String renderLines(String name, Object model) {
    StringOutput html = new StringOutput();
    engine.render(name, model, new VisibleOutput(html));
    return html.toString();
  }

  /** A template with its model, to be rendered inside another one. */
  public Content content(String name, Object model) {
    return output -> engine.render(name, model, output);
  }

  private static class VisibleOutput extends OwaspHtmlTemplateOutput {
    VisibleOutput(TemplateOutput html) {
      super(html);
    }

    @Override
    public void writeUserContent(@Nullable String text) {
      super.writeUserContent(text == null ? "" : Wording.visible(text));
    }
  }

  private static final class JoiningOutput extends VisibleOutput {
    JoiningOutput(TemplateOutput html) {
      super(html);
    }

    @Override
    public void writeContent(String markup) {
      super.writeContent(JOINED.computeIfAbsent(markup, JoiningOutput::joined));
    }

    private static String joined(String markup) {
      return BREAK.matcher(BREAK_IN_TEXT.matcher(markup).replaceAll(" ")).replaceAll("");
    }
  }
}
