package released.actions;

import dev.assay.plugin.Node;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Registers in the plugin's memory, with an action after which every read is wrong. */
public final class CompactingRegisters implements OwnServer {
  private final Map<String, Long> registers = new ConcurrentHashMap<>();
  private volatile boolean compacted;

  @Override
  public String name() {
    return "compacting-registers";
  }

  @Override
  public Map<String, Action> maintenanceActions() {
    return Map.of("compact", (_, _, _) -> compacted = true);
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
        return compacted ? Long.valueOf(-1) : registers.get(key);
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
