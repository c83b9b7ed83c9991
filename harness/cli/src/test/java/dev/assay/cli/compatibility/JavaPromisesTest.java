package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The classes that docs/reference/compatibility.md names, and all that their signatures lead to.
 */
final class JavaPromisesTest {
  private static final Pattern CLASS = Pattern.compile("`(dev\\.assay(?:\\.[a-z]+)+\\.[A-Z]\\w*)`");

  private final PromiseBook book = new PromiseBook("java");

  @Test
  void codeCompiledAgainstAReleaseFindsAllItsMembers() throws Exception {
    List<Promise> now = new ArrayList<>();
    for (String owner : book.released().stream().map(Promise::owner).distinct().toList()) {
      now.addAll(ofOneThatMayBeGone(owner));
    }
    book.requireKept(now);
  }

  @Test
  void newMembersAreRecorded() throws Exception {
    List<Class<?>> reachable = JavaPromises.reachable(documented());
    book.requireRecorded(
        reachable.stream().flatMap(type -> JavaPromises.of(type).stream()).toList());
  }

  private static List<Promise> ofOneThatMayBeGone(String name) {
    try {
      Class<?> type = Class.forName(name);
      return JavaPromises.accessible(type) ? JavaPromises.withBridges(type) : List.of();
    } catch (ClassNotFoundException gone) {
      return List.of();
    }
  }

  private static List<Class<?>> documented() throws IOException, ClassNotFoundException {
    String page = Files.readString(Path.of("../../docs/reference/compatibility.md"));
    List<Class<?>> classes = new ArrayList<>();
    for (MatchResult found : CLASS.matcher(page).results().toList()) {
      classes.add(Class.forName(found.group(1)));
    }
    assertThat(classes).hasSizeGreaterThan(20);
    return classes;
  }
}
