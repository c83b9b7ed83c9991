package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What breaks those who compiled against an earlier version, and what does not. */
final class PromiseBookTest {
  private static final String KEPT = "kept";

  /** A release, and what became of it; each type here has its successor in {@link After}. */
  interface Before {
    record Limits(long millis) {}

    record Point(int x) {}

    enum Verdict {
      YES,
      NO
    }

    interface Server {
      String name();

      default int port() {
        return 1;
      }
    }

    interface Reader {
      String read() throws IOException;
    }

    final class Supplied implements Supplier<Object> {
      @Override
      public Object get() {
        return KEPT;
      }
    }

    final class Inheriting {
      public List<Long> all() {
        return List.of();
      }
    }

    final class Calls {
      public static final String KEY = "key";

      public static long sum(List<Long> numbers) {
        return numbers.size();
      }
    }
  }

  /** The later version. */
  interface After {
    record Limits(long millis, long bytes) {
      public Limits(long millis) {
        this(millis, 1);
      }

      public boolean tight() {
        return millis < bytes;
      }
    }

    record Point(int x, int y) {}

    enum Verdict {
      YES,
      MAYBE {
        @Override
        public String toString() {
          return "perhaps";
        }
      },
      NO
    }

    interface Server {
      String name();

      int port();

      default String host() {
        return "";
      }
    }

    interface Reader {
      String read();

      void close();
    }

    final class Supplied implements Supplier<Object> {
      @Override
      public String get() {
        return KEPT;
      }
    }

    final class Inheriting extends Above {}

    final class Calls {
      public static final String KEY = "other";

      public static long sum(List<Long> numbers) {
        return numbers.size();
      }

      public static long sum(List<Long> numbers, long more) {
        return numbers.size() + more;
      }
    }
  }

  /** Not public, as a class that others share. */
  static class Above {
    public List<Long> all() {
      return List.of();
    }
  }

  private static List<String> broken(Class<?> before, Class<?> after) {
    List<Promise> now =
        JavaPromises.withBridges(after).stream()
            .map(promise -> Promise.parse(promise.toString().replace("$After$", "$Before$")))
            .toList();
    return PromiseBook.broken(JavaPromises.of(before), now).stream()
        .map(line -> line.replaceAll("dev[.\\w$]+\\$", ""))
        .toList();
  }

  @Test
  void additionsAreCompatible() {
    assertThat(broken(Before.Limits.class, After.Limits.class)).isEmpty();
    assertThat(broken(Before.Verdict.class, After.Verdict.class)).isEmpty();
    assertThat(broken(Before.Supplied.class, After.Supplied.class)).isEmpty();
    assertThat(broken(Before.Inheriting.class, After.Inheriting.class)).isEmpty();
  }

  @Test
  void aRecordWithoutItsOldConstructorIsABreak() {
    assertThat(broken(Before.Point.class, After.Point.class))
        .containsExactly("gone or changed: Point: new(int)");
  }

  @Test
  void implementersOfAnInterfaceNeedNoNewMethod() {
    assertThat(broken(Before.Server.class, After.Server.class))
        .containsExactly("asks for more: Server: port() int, now [abstract]");
    assertThat(broken(Before.Reader.class, After.Reader.class))
        .containsExactly(
            "gone or changed: Reader: read() throws IOException String [abstract]",
            "new, and those who exist do not have it: Reader: close() void [abstract]",
            "new, and those who exist do not have it: Reader: read() String [abstract]");
  }

  @Test
  void constantValuesArePartOfTheApi() {
    assertThat(broken(Before.Calls.class, After.Calls.class))
        .containsExactly("gone or changed: Calls: static KEY String = key");
  }

  @Test
  void aNewOptionThatMustBeGivenIsABreak() {
    List<Promise> released = List.of(Promise.parse("assay run: is there"));
    List<Promise> now =
        List.of(released.getFirst(), Promise.parse("assay run: --licence VALUE [required]"));
    assertThat(PromiseBook.broken(released, now)).hasSize(1);
    assertThat(PromiseBook.broken(released, List.of(released.getFirst()))).isEmpty();
  }
}
