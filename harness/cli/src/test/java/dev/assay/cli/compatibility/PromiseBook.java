package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What is promised in one matter, one promise a line. {@code released/} is never rewritten: what
 * stands there is relied on. {@code since/} holds what was added later; {@code -Dassay.record=true}
 * writes it anew. A release moves the lines of the second file to the first one.
 *
 * @param matter the name of both files
 */
record PromiseBook(String matter) {
  private static final Path FOLDER = Path.of("src/test/resources/compatibility");

  /** Fails with a line for each released promise that is not kept. */
  void requireKept(Collection<Promise> now) throws IOException {
    assertThat(released()).as("released/%s.txt", matter).isNotEmpty();
    assertThat(broken(released(), now))
        .as(
            """
            What was released stays as it was, beside what is new: docs/reference/compatibility.md
            released/%s.txt\
            """,
            matter)
        .isEmpty();
  }

  /** Fails for what is new and not written down, or was written down as new and is gone. */
  void requireRecorded(Collection<Promise> now) throws IOException {
    Set<String> released =
        released().stream().map(Promise::name).collect(Collectors.toCollection(TreeSet::new));
    Set<String> added =
        now.stream()
            .filter(each -> !released.contains(each.name()))
            .map(Promise::toString)
            .collect(Collectors.toCollection(TreeSet::new));
    Path since = FOLDER.resolve("since").resolve(matter + ".txt");
    if (Boolean.getBoolean("assay.record")) {
      Files.write(since, added);
    }
    assertThat(difference(added, new TreeSet<>(Files.readAllLines(since))))
        .as(
            """
            What is added breaks nobody, and is promised from the next release on. If it is meant:
            mvn -B test -pl harness/cli -am -Dtest='*PromisesTest' -Dassay.record=true
            since/%s.txt\
            """,
            matter)
        .isEmpty();
  }

  private static List<String> difference(Set<String> added, Set<String> recorded) {
    List<String> findings = new ArrayList<>();
    added.stream()
        .filter(each -> !recorded.contains(each))
        .forEach(each -> findings.add("not recorded: " + each));
    recorded.stream()
        .filter(each -> !added.contains(each))
        .forEach(each -> findings.add("recorded, and gone or changed: " + each));
    return findings;
  }

  List<Promise> released() throws IOException {
    return Files.readAllLines(FOLDER.resolve("released").resolve(matter + ".txt")).stream()
        .map(Promise::parse)
        .toList();
  }

  /** What is gone, asks for more than before, or is new and asks something of those who exist. */
  static List<String> broken(Collection<Promise> released, Collection<Promise> now) {
    Map<String, Promise> kept =
        now.stream()
            .collect(
                Collectors.toMap(
                    Promise::name, Function.identity(), (first, _) -> first, TreeMap::new));
    Map<String, Promise> before = new TreeMap<>();
    Set<String> owners = new TreeSet<>();
    List<String> broken = new ArrayList<>();
    for (Promise promise : released) {
      before.put(promise.name(), promise);
      owners.add(promise.owner());
      Promise today = kept.get(promise.name());
      if (today == null) {
        broken.add("gone or changed: " + promise);
      } else if (!promise.demands().containsAll(today.demands())) {
        broken.add("asks for more: %s, now %s".formatted(promise, new TreeSet<>(today.demands())));
      }
    }
    for (Promise promise : kept.values()) {
      if (owners.contains(promise.owner())
          && !before.containsKey(promise.name())
          && promise.demands().stream().anyMatch(Promise.UNMET::contains)) {
        broken.add("new, and those who exist do not have it: " + promise);
      }
    }
    return broken;
  }
}
