package released.additions;

import dev.assay.plugin.Node;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Registers in the plugin's memory. A node is an idle process. */
public final class VolatileRegisters implements OwnServer {
  private final Map<String, Long> registers = new ConcurrentHashMap<>();

  /** Added to every value that is read. */
  volatile long readError;

  @Override
  public String name() {
    return "volatile-registers";
  }

  @Override
  public String version() {
    return "Volatile 1.2.3";
  }

  @Override
  public boolean keepsData() {
    return false;
  }

  @Override
  public List<String> command(Node node) {
    return List.of("sleep", "600");
  }

  @Override
  public boolean ready(String address) {
    return true;
  }

  @Override
  public OwnClient open(String address) {
    return new OwnClient() {
      @Override
      public @Nullable Long read(String key) {
        Long value = registers.get(key);
        return value == null ? null : value + readError;
      }

      @Override
      public void write(String key, long value) {
        registers.put(key, value);
      }

      @Override
      public boolean cas(String key, long expected, long value) {
        return registers.replace(key, expected, value);
      }
    };
  }
}
