package dev.assay.cli.run;

import dev.assay.cluster.docker.ContainerReaper;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.cluster.ssh.Hosts;
import dev.assay.core.fault.ActionKind;
import dev.assay.engine.JsonText;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.Doctor;
import dev.assay.engine.system.Doctor.Faults;
import dev.assay.nemesis.FaultKinds;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.report.text.TerminalText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Reports which systems and faults work on this machine. */
@Command(name = "doctor")
public final class DoctorCommand extends Subcommand.WithResults {
  @Option(names = "--clean")
  private boolean clean;

  @Option(names = "--hosts", paramLabel = "HOST", split = ",")
  private @Nullable List<String> hosts;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (hosts != null) {
      UsageException.refuse(hosts.isEmpty(), "--hosts is empty");
      return checkHosts(Hosts.check(UserSystem.hosts(hosts)));
    }
    if (clean) {
      List<String> done = new ArrayList<>(Reaper.clean(out));
      done.addAll(ContainerReaper.clean(false));
      done.forEach(System.err::println);
      if (done.isEmpty()) {
        System.err.println("nothing to clean up: no run left servers or containers behind");
      }
    }
    Faults processes = Doctor.of(Backends.PROCESS);
    Faults namespaces = Doctor.of(Backends.NAMESPACE);
    Faults containers = Doctor.of(Backends.DOCKER);
    Faults virtual = Doctor.of(Backends.VIRTUAL);
    if (json) {
      Map<String, Object> all = json(processes.or(namespaces).or(containers));
      all.put(
          "clusters",
          new Clusters(json(processes), json(namespaces), json(containers), json(virtual)));
      all.put("systems", Doctor.systems());
      printJson(all);
    } else {
      Doctor.systems().forEach(DoctorCommand::print);
      print("local processes", processes);
      print("namespaces", namespaces);
      print("containers", containers);
      print("virtual time", virtual);
    }
    return ExitCode.VALID;
  }

  /** Prints one line for each host. */
  private int checkHosts(List<Hosts.Checked> checked) {
    for (Hosts.Checked host : checked) {
      Faults faults = Doctor.of(host.capabilities());
      Stream.of(ActionKind.MEMBERSHIP, ActionKind.DISK_WIPE, ActionKind.DISK_ROLLBACK)
          .forEach(kind -> faults.kinds().remove(kind.word()));
      Map<String, Object> fields = json(faults);
      fields.putAll(
          Map.of("host", host.name(), "address", host.address(), "problem", host.problem()));
      printJson(fields);
      List<String> lacks = FaultKinds.lines(faults.lacking());
      String but = ", but Assay cannot inject " + String.join("; ", lacks);
      String state = lacks.isEmpty() ? "ready" : "ready" + but;
      state += host.warning().isEmpty() ? "" : "; warning: " + host.warning();
      String line = "host %s (%s): %s".formatted(host.name(), host.address(), state);
      text().println(TerminalText.line(host.problem().isEmpty() ? line : host.problem()));
    }
    boolean usable = checked.stream().allMatch(host -> host.problem().isEmpty());
    return usable ? ExitCode.VALID : ExitCode.ENVIRONMENT;
  }

  private static void print(String system, String missing) {
    String line = "available: the system " + system;
    System.out.println(
        missing.isEmpty() ? line : "not " + line + " as local processes: " + missing);
  }

  private static void print(String where, Faults faults) {
    String kinds = faults.kinds().isEmpty() ? "nothing" : String.join(", ", faults.kinds());
    System.out.printf("available with %s: %s%n", where, kinds);
    FaultKinds.lines(faults.lacking())
        .forEach(line -> System.out.printf("not available with %s: %s%n", where, line));
  }

  record Clusters(
      Map<String, Object> process,
      Map<String, Object> namespace,
      Map<String, Object> docker,
      Map<String, Object> virtual) {}

  record Lack(String fault, String why) {}

  record Support(Set<String> available, List<Lack> unavailable) {}

  private static Map<String, Object> json(Faults faults) {
    List<Lack> lacks = new ArrayList<>();
    faults.lacking().forEach((fault, why) -> lacks.add(new Lack(fault, why)));
    return JsonText.fields(new Support(faults.kinds(), lacks));
  }
}
