package dev.assay.cli.ring;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.core.run.TextFile;
import dev.assay.engine.JsonText;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.ring.admin.RingAdministration;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.Movement;
import dev.assay.ring.view.View;
import dev.assay.ring.view.ViewText;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a view of the ring, and what a join or a leave would change. */
@Command(
    name = "ring",
    subcommands = {
      RingCommand.Create.class,
      RingRouteCommand.class,
      RingChangeCommand.Join.class,
      RingChangeCommand.Leave.class,
      RingChangeCommand.Resume.class,
      RingChangeCommand.Abort.class
    })
public final class RingCommand extends Subcommand.WithJson {
  private static final int MOST_VIEW_BYTES = 16 << 20;

  @Option(names = "--ensembles", split = ",", paramLabel = "NAME[=WEIGHT]")
  private List<String> ensembles = List.of();

  @Option(names = "--view")
  private @Nullable Path file;

  @Option(names = "--at", split = ",", paramLabel = "HOST:PORT")
  private List<String> at = List.of();

  @Option(names = "--virtual-nodes")
  private @Nullable Integer virtualNodes;

  @Option(names = "--path", split = ",", paramLabel = "PATH")
  private List<String> paths = List.of();

  @Option(names = "--join", paramLabel = "NAME[=WEIGHT]")
  private @Nullable String joining;

  @Option(names = "--leave")
  private @Nullable String leaving;

  @Override
  public Integer call() {
    for (String path : paths) {
      refuse(!path.startsWith("/"), "'%s' is not a path: it must begin with /".formatted(path));
    }
    View view = view();
    View next = UsageException.unlessGiven(() -> next(view));
    printEither(json(view, next), () -> print(view, next, System.out));
    return ExitCode.VALID;
  }

  private View view() {
    long given =
        Stream.of(file != null, !at.isEmpty(), !ensembles.isEmpty()).filter(b -> b).count();
    refuse(given != 1, "give exactly one of --at HOST:PORT, --view FILE and --ensembles A,B");
    if (virtualNodes != null && ensembles.isEmpty()) {
      throw new UsageException(
          "--virtual-nodes works only with --ensembles: with --view or --at, the ring's"
              + " configuration sets the number of virtual nodes");
    }
    if (file != null) {
      return read(file);
    }
    if (!at.isEmpty()) {
      return RingAdministration.view(servers(at));
    }
    int points = virtualNodes == null ? View.VIRTUAL_NODES : virtualNodes;
    return UsageException.unlessGiven(
        () -> new View(1, points, ensembles.stream().map(RingCommand::ensemble).toList()));
  }

  private static View read(Path file) {
    return NoInputException.unlessRead(
        file, () -> ViewText.read(TextFile.read(file, MOST_VIEW_BYTES).text()));
  }

  /** Checks the value of {@code --at}. */
  static List<String> servers(List<String> at) {
    for (String server : at) {
      if (!server.matches("[^\\s,=]{1,255}:[0-9]{1,5}")) {
        throw new UsageException("--at %s: expected HOST:PORT".formatted(server));
      }
    }
    return at;
  }

  /** The view after {@code --join} or {@code --leave}; the same view without them. */
  private View next(View view) {
    refuse(joining != null && leaving != null, "give either --join or --leave, not both");
    if (joining != null) {
      return view.joined(ensemble(joining));
    }
    return leaving != null ? view.left(leaving) : view;
  }

  private static Ensemble ensemble(String text) {
    String[] parts = text.split("=", 2);
    String weight = parts.length == 1 ? "1" : parts[1];
    if (!weight.matches("[0-9]{1,3}")) {
      throw new IllegalArgumentException("'%s' is not a weight from 1 to 100".formatted(weight));
    }
    return new Ensemble(parts[0], Integer.parseInt(weight), List.of());
  }

  private void print(View view, View next, PrintStream out) {
    out.printf(
        "share of paths per ensemble (configuration version %d; weight 1 = %d virtual nodes):%n",
        view.version(), view.virtualNodes());
    SortedMap<String, Double> before = view.shares();
    SortedMap<String, Double> after = next.shares();
    Stream<Ensemble> both = Stream.concat(view.ensembles().stream(), next.ensembles().stream());
    for (String name : both.map(Ensemble::name).distinct().toList()) {
      out.printf("  %-12s %s", name, percent(before.getOrDefault(name, 0.0)));
      out.println(next == view ? "" : " -> " + percent(after.getOrDefault(name, 0.0)));
    }
    if (next != view) {
      List<Movement> movements = Movement.between(view, next);
      out.printf("paths moved    %s%n", percent(Movement.total(movements)));
      movements.forEach(
          each -> out.printf("  %s -> %s %s%n", each.from(), each.to(), percent(each.share())));
    }
    for (String path : paths) {
      String owner = view.owner(path).name();
      String then = next.owner(path).name();
      out.printf("%s: %s%s%n", path, owner, then.equals(owner) ? "" : " -> " + then);
    }
  }

  static String percent(double share) {
    return String.format(Locale.ROOT, "%6.2f %%", 100 * share);
  }

  record Owner(String path, String owner, String next) {}

  record Member(String name, int weight, List<String> servers, double share) {}

  record Shares(long version, int virtualNodes, List<Member> ensembles) {}

  private Map<String, Object> json(View view, View next) {
    Map<String, Object> all = fields(view);
    Function<String, Owner> owner =
        path -> new Owner(path, view.owner(path).name(), next.owner(path).name());
    all.put("owners", paths.stream().map(owner).toList());
    if (next != view) {
      List<Movement> movements = Movement.between(view, next);
      Map<String, Object> change = fields(next);
      change.put("moved", Movement.total(movements));
      change.put("movements", movements);
      all.put("next", change);
    }
    return all;
  }

  private static Map<String, Object> fields(View view) {
    SortedMap<String, Double> shares = view.shares();
    List<Member> members = new ArrayList<>();
    for (Ensemble each : view.ensembles()) {
      double share = shares.getOrDefault(each.name(), 0.0);
      members.add(new Member(each.name(), each.weight(), each.servers(), share));
    }
    return JsonText.fields(new Shares(view.version(), view.virtualNodes(), members));
  }

  /** A command for a ring that is running. */
  abstract static class OnRunningRing extends Subcommand {
    @Option(names = "--at", required = true, split = ",", paramLabel = "HOST:PORT")
    List<String> at = List.of();
  }

  @Command(name = "create")
  static final class Create extends Subcommand {
    @Parameters(paramLabel = "FILE", descriptionKey = "file")
    private Path file = Path.of("");

    @Override
    public Integer call() {
      View view = read(file);
      RingAdministration.create(view);
      String first = String.join(",", view.first().servers());
      System.out.printf(
          "created a ring of %d ensembles; its configuration is stored on the servers %s%n",
          view.ensembles().size(), first);
      return ExitCode.VALID;
    }
  }
}
