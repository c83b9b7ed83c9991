package dev.assay.junit;

import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.RunOption;
import dev.assay.engine.TimeSpan;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import dev.assay.plugin.OwnServer;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The run requests of a test; {@code again} followed by a seed is the command to repeat it. */
record Requests(AssayTest test, String again, @Nullable OwnServer server) {
  /** Throws {@link UsageException} for an invalid attribute. */
  static Requests of(AssayTest test, String again) {
    UsageException.refuse(test.claims().length > 0, "claims needs client");
    return new Requests(test, again, server(test));
  }

  /** The request for this seed, as the command line would build it. */
  RunRequest request(long seed) {
    RunRequest request = new RunRequest();
    request.set(RunOption.SYSTEM, given(test.system()));
    request.set(RunOption.CLUSTER, given(test.cluster()));
    request.set(RunOption.NODES, test.nodes() == 0 ? null : test.nodes());
    request.workloads = test.workload().isEmpty() ? List.of() : List.of(test.workload());
    request.faults = List.of(test.faults());
    request.set(RunOption.CONCURRENCY, test.concurrency() == 0 ? null : test.concurrency());
    request.set(RunOption.RATE, test.rate() == 0 ? null : test.rate());
    request.set(RunOption.TIME_LIMIT, time(test.timeLimit()));
    request.set(RunOption.SEED, seed);
    request.set(RunOption.BUG, given(test.bug()));
    request.set(RunOption.SETTINGS, settings(test.settings()));
    request.own = RunSpec.Own.described(test.file());
    request.set(RunOption.FAULT_DURATION, range(test.faultDuration()));
    request.set(RunOption.FAULT_INTERVAL, range(test.faultInterval()));
    request.server = server;
    request.lease = time(test.lease());
    request.rerun = again;
    return request;
  }

  private static @Nullable TimeRange range(String text) {
    return text.isEmpty() ? null : UsageException.unlessGiven(() -> TimeSpan.range(text));
  }

  private static @Nullable String given(String text) {
    return text.isEmpty() ? null : text;
  }

  private static @Nullable Duration time(String text) {
    return text.isEmpty() ? null : UsageException.unlessGiven(() -> TimeSpan.parse(text));
  }

  private static Map<String, String> settings(String[] pairs) {
    Map<String, String> settings = new TreeMap<>();
    for (String pair : pairs) {
      int equals = pair.indexOf('=');
      UsageException.refuse(equals < 1, "a setting must be key=value, not " + pair);
      settings.put(pair.substring(0, equals), pair.substring(equals + 1));
    }
    return settings;
  }

  private static @Nullable OwnServer server(AssayTest test) {
    if (test.server() == OwnServer.class) {
      UsageException.refuse(
          !test.lease().isEmpty(),
          "lease needs server or client: a description has claims.lease, and a built-in client"
              + " knows its own");
      return null;
    }
    if (!test.system().isEmpty() || !test.file().isEmpty()) {
      String other = test.file().isEmpty() ? "system" : "file";
      throw new UsageException("@AssayTest takes either server or " + other);
    }
    return made(test.server());
  }

  private static OwnServer made(Class<? extends OwnServer> server) {
    try {
      Constructor<? extends OwnServer> constructor = server.getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (InvocationTargetException failed) {
      throw new UsageException(
          "the constructor of %s failed: %s".formatted(server.getName(), failed.getCause()));
    } catch (ReflectiveOperationException | InaccessibleObjectException none) {
      throw new UsageException(
          "%s needs an accessible constructor without parameters: %s"
              .formatted(server.getName(), none));
    }
  }
}
