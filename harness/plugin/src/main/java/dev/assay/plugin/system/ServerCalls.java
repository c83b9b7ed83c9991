package dev.assay.plugin.system;

import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.clients.ClientHost;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * The methods of an {@link OwnServer} that talk to nodes, called by name. On virtual time they run
 * in a {@link dev.assay.plugin.clients.ClientJvm}, on another instance of the server's class.
 */
record ServerCalls(OwnServer own) implements ClientHost.Code {
  /** The calls besides those of clients. Each takes an address, and some a member. */
  enum Query {
    READY,
    LEADS,
    MEMBERS,
    LEAVE,
    JOIN,
    /** Takes an address, another node, a choice and the action's name. */
    ACTION
  }

  /** Takes the jar and the name of the server's class. Threads are virtual, as on real time. */
  static void main(String[] arguments) throws Exception {
    ClientHost.serve(
        () -> of(Path.of(arguments[0]), arguments[1]), Executors.newVirtualThreadPerTaskExecutor());
  }

  private static ServerCalls of(Path jar, String name) throws IOException {
    ClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
    return new ServerCalls(
        ServiceLoader.load(OwnServer.class, loader).stream()
            .filter(each -> each.type().getName().equals(name))
            .findFirst()
            .orElseThrow()
            .get());
  }

  @Override
  public @Nullable Object query(String name, List<?> arguments) throws Exception {
    String address = (String) arguments.getFirst();
    String last = (String) arguments.getLast();
    return switch (Query.valueOf(name)) {
      case READY -> own.ready(address);
      case LEADS -> own.leadership().orElseThrow().leads(address);
      case MEMBERS -> own.members().orElseThrow().list(address);
      case LEAVE -> {
        own.members().orElseThrow().leave(address, last);
        yield null;
      }
      case JOIN -> {
        own.members().orElseThrow().join(address, last);
        yield null;
      }
      case ACTION -> {
        Objects.requireNonNull(own.maintenanceActions().get(last))
            .perform(address, (String) arguments.get(1), (Long) arguments.get(2));
        yield null;
      }
    };
  }

  @Override
  public OwnClient open(List<?> arguments) throws Exception {
    return own.open((String) arguments.getFirst());
  }
}
