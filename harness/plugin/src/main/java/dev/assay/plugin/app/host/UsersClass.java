package dev.assay.plugin.app.host;

import dev.assay.plugin.app.Cache;
import dev.assay.plugin.app.Discovery;
import dev.assay.plugin.app.Elections;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.ReadWriteLocks;
import dev.assay.plugin.app.Semaphores;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user's class, and its one instance. Thread-safe. */
final class UsersClass {
  private static final String SETTING = "ASSAY_SET_";

  private static final Map<Class<?>, String> OPERATIONS =
      Map.of(
          Locks.class, "acquire alive release",
          Semaphores.class, "acquire-permit alive release",
          ReadWriteLocks.class, "acquire-read acquire-write alive release",
          Elections.class, "campaign lead alive resign",
          Discovery.class, "announce alive withdraw discover",
          Cache.class, "configure view");

  private final Constructor<?> constructor;
  private final Map<String, String> variables;
  private @Nullable Object instance;

  private UsersClass(Constructor<?> constructor, Map<String, String> variables) {
    this.constructor = constructor;
    this.variables = variables;
  }

  /** Throws {@link IllegalArgumentException}, with a line for the user, if it is unusable. */
  static UsersClass named(String name, Map<String, String> variables) {
    try {
      Class<?> type = Class.forName(name, false, UsersClass.class.getClassLoader());
      var found = new UsersClass(type.getDeclaredConstructor(Servers.class), variables);
      if (found.operations().isEmpty()) {
        throw new IllegalArgumentException(
            name + " must implement Locks, Elections or another job of dev.assay.plugin.app");
      }
      found.constructor.setAccessible(true);
      return found;
    } catch (ClassNotFoundException | LinkageError missing) {
      throw new IllegalArgumentException(
          "cannot load " + name + " (" + missing + "): check the class path", missing);
    } catch (NoSuchMethodException missing) {
      throw new IllegalArgumentException(
          name + " needs a constructor that takes only Servers; a nested class must be static",
          missing);
    }
  }

  Set<String> operations() {
    Set<String> all = new TreeSet<>();
    OPERATIONS.forEach((job, names) -> {
      if (job.isAssignableFrom(constructor.getDeclaringClass())) {
        all.addAll(List.of(names.split(" ", -1)));
      }
    });
    return all;
  }

  List<String> habits() {
    return Stream.ofNullable(constructor.getDeclaringClass().getAnnotation(Supports.class))
        .flatMap(it -> Stream.of(it.value()))
        .map(it -> it.name().toLowerCase(Locale.ROOT))
        .toList();
  }

  /** Creates the instance at the first call. */
  synchronized <T> T as(Class<T> job) throws Exception {
    if (instance == null) {
      try {
        instance = constructor.newInstance(servers());
      } catch (InvocationTargetException failed) {
        throw new IllegalStateException(
            "the constructor threw " + failed.getCause(), failed.getCause());
      }
    }
    return job.cast(instance);
  }

  private Servers servers() {
    Map<String, String> settings = new TreeMap<>();
    variables.forEach((name, value) -> {
      if (name.startsWith(SETTING)) {
        String key = name.substring(SETTING.length()).replace('_', '-');
        settings.put(key.toLowerCase(Locale.ROOT), value);
      }
    });
    return new Servers(
        List.of(variables.getOrDefault("ASSAY_ADDRESSES", "").split(",", -1)),
        Duration.ofMillis(Long.parseLong(variables.getOrDefault("ASSAY_LEASE_MILLIS", "0"))),
        Map.copyOf(settings));
  }
}
