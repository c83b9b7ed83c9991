package dev.assay.cli.check;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.revision.RevisionChecker;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The first entries of a history, and the models that fit their operations. */
record HistoryStart(List<Entry> entries) {
  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_ENTRIES = 2_000;

  /** Reads as far as the file is readable. A pipe is not read, since that might block. */
  static HistoryStart of(Path file, HistoryFormat format) {
    List<Entry> entries = new ArrayList<>();
    if (!Files.isRegularFile(file)) {
      return new HistoryStart(entries);
    }
    try (InputStream in = Files.newInputStream(file)) {
      EntrySource source =
          HistoryFiles.open(new ByteArrayInputStream(in.readNBytes(MOST_BYTES)), format);
      for (Entry entry = source.next();
          entry != null && entries.size() < MOST_ENTRIES;
          entry = source.next()) {
        entries.add(entry);
      }
    } catch (IOException | HistoryException cutOrBroken) {
      // The byte limit may cut an entry. A broken file is reported when it is checked.
    }
    return new HistoryStart(entries);
  }

  /** A field of the first line of an Assay run. */
  Optional<String> ofRun(String field) {
    return Events.of(entries, Events.RUN)
        .findFirst()
        .filter(run -> Events.fields(run).containsKey(field))
        .map(run -> String.valueOf(Events.fields(run).get(field)));
  }

  /** The line that asks for {@code --model} or {@code --workload}. */
  String advice(Path file) {
    Set<String> names = functions();
    Optional<String> workload =
        ofRun("workload")
            .or(() -> Optional.of("bank").filter(_ -> names.contains("transfer")))
            .or(() -> Optional.of("revisions").filter(_ -> hasRevisions()));
    if (workload.isPresent() && CheckRegistry.named(workload.get()).isEmpty()) {
      return "no --model or --workload given; for %s, try --workload %s --plugin JAR"
          .formatted(file, workload.get());
    }
    if (names.equals(Set.of("echo"))) {
      return file + ": " + CheckOptions.ECHO;
    }
    List<String> models = models();
    if (workload.isEmpty() && models.isEmpty()) {
      return CheckOptions.choices();
    }
    String flags =
        workload
            .map(name -> "--workload " + name)
            .orElse("--model " + String.join("|", models) + (paired() ? " --independent" : ""));
    return "no --model or --workload given; for the operations in %s, try %s"
        .formatted(file, flags);
  }

  /** Its puts and gets are not those of the model {@code kv}. */
  private boolean hasRevisions() {
    return Events.of(entries, RevisionChecker.REQUEST).findAny().isPresent()
        || functions().contains("txn-if")
        || ofClients()
            .filter(entry -> entry.f().matches("put|delete|get|range"))
            .anyMatch(entry -> Events.fields(entry).containsKey("revision"));
  }

  /** The models that have these operations; empty if there is none. */
  List<String> models() {
    return candidates(functions()).stream().filter(ModelCheckers.names()::contains).toList();
  }

  private List<String> candidates(Set<String> names) {
    Set<String> steps = steps();
    if (any(steps, "send", "poll")) {
      return List.of("kafka");
    } else if (steps.contains("append")) {
      return List.of("list-append");
    } else if (any(steps, "r", "w", "read", "write")) {
      return List.of("rw-register", "multi-register");
    }
    // Tests mix in other operations, so the family that has most of the lines wins.
    return Stream.of(
            new Family("create exists children", "get set delete", List.of("znodes")),
            new Family(
                "enqueue dequeue drain", "", List.of("queue", "unordered-queue", "total-queue")),
            new Family(
                "acquire release",
                "",
                List.of("mutex", "owned-mutex", "reentrant-mutex", "fenced-mutex")),
            new Family("cas", "read write delete", List.of("cas-register")),
            new Family("write", "read delete", List.of("register", "cas-register")),
            new Family("put append", "get", List.of("kv")),
            new Family("add increase", "read", setsOrCounters()),
            new Family("broadcast", "read", List.of("set-full")),
            new Family("generate", "", List.of("unique-ids")))
        .filter(family -> any(names, family.typical().split(" ")))
        .max(Comparator.comparingLong(this::linesOf))
        .map(Family::models)
        .orElse(List.of());
  }

  /** Models, the operations that indicate them, and their other operations. */
  private record Family(String typical, String others, List<String> models) {}

  private long linesOf(Family family) {
    List<String> all = List.of((family.typical() + " " + family.others()).split(" "));
    return ofClients().filter(entry -> all.contains(entry.f())).count();
  }

  /** Both have adds and reads, so the result of a read decides. */
  private List<String> setsOrCounters() {
    return ofClients()
        .filter(entry -> entry.type() == EntryType.OK && entry.f().equals("read"))
        .flatMap(entry -> present(entry.value()))
        .findFirst()
        .map(read ->
            read instanceof List<?> pair && !pair.isEmpty() && paired() ? pair.getLast() : read)
        .map(read ->
            read instanceof Number ? List.of("counter", "pn-counter") : List.of("set", "set-full"))
        .orElse(List.of("set", "set-full", "counter", "pn-counter"));
  }

  /** Whether every argument is a {@code [key value]} pair, as in Jepsen's independent tests. */
  private boolean paired() {
    List<Entry> invocations =
        ofClients()
            .filter(entry -> entry.type() == EntryType.INVOKE)
            .filter(entry -> present(entry.value()).findAny().isPresent())
            .toList();
    return !invocations.isEmpty() && invocations.stream().allMatch(HistoryStart::isPair);
  }

  private static boolean isPair(Entry entry) {
    if (entry.key() != null || !(entry.value() instanceof List<?> list) || list.size() < 2) {
      return false;
    }
    // A compare-and-set without a key has two values too.
    return entry.f().equals("cas")
        ? list.size() == 3 || list.getLast() instanceof List<?>
        : list.size() == 2 && !(list.getFirst() instanceof List<?>);
  }

  private Set<String> functions() {
    return ofClients().map(Entry::f).collect(Collectors.toSet());
  }

  /** The functions within transactions: {@code r} for {@code [[r x nil]]}. */
  private Set<String> steps() {
    boolean paired = paired();
    return ofClients()
        .filter(entry -> entry.type() == EntryType.INVOKE || entry.f().matches("txn|send|poll"))
        .flatMap(entry -> elements(entry.value()))
        .flatMap(element -> paired ? elements(element) : Stream.of(element))
        .flatMap(step -> elements(step).limit(1))
        .map(name -> String.valueOf(name).replace(":", ""))
        .collect(Collectors.toSet());
  }

  private Stream<Entry> ofClients() {
    return entries.stream()
        .filter(entry -> entry.type() != EntryType.EVENT)
        .filter(entry -> !(entry.actor() instanceof Actor.Nemesis));
  }

  private static Stream<Object> present(@Nullable Object value) {
    return value == null || value == Nil.NIL ? Stream.empty() : Stream.of(value);
  }

  private static Stream<Object> elements(@Nullable Object value) {
    return value instanceof List<?> list ? list.stream().map(Object.class::cast) : Stream.empty();
  }

  private static boolean any(Set<String> found, String... wanted) {
    return Stream.of(wanted).anyMatch(found::contains);
  }
}
