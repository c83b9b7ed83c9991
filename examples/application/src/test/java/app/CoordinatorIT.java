package app;

import dev.assay.junit.AssayTest;
import dev.assay.plugin.app.Elections;
import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Leadership;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.Servers;
import dev.assay.plugin.app.Supports;
import java.time.Duration;
import java.util.Optional;

class CoordinatorIT {
  private static final String NOTICE = "loss-noticed-within=1s";

  @AssayTest(system = "zookeeper", client = App.class, claims = NOTICE, workload = "lock")
  void locksAreExclusive() {}

  @AssayTest(system = "zookeeper", client = App.class, claims = NOTICE, workload = "election")
  void onlyOneProcessLeads() {}

  @Supports(Supports.Habit.SHARING)
  static class App implements Locks, Elections {
    private final Coordinator coordinator;

    App(Servers servers) {
      coordinator = new Coordinator(servers.connectString(), servers.lease());
    }

    @Override
    public Optional<Hold> acquire(String name, Duration wait) throws Exception {
      return coordinator.lock(name, wait).map(guard -> Hold.of(guard::isValid, guard::unlock));
    }

    @Override
    public AutoCloseable campaign(String name, Leadership leadership) throws Exception {
      return coordinator.lead(name, leadership::gained, leadership::lost);
    }
  }
}
