package dev.assay.tools.mutants;

import dev.assay.core.run.RunFiles;
import dev.assay.tools.mutants.TriggerCounts.Yield;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows a search that runs one trial at a time, from outside, and counts the trials in which a
 * canary has fired. A node appends the bug's name to the file {@code canaries} in its folder. A
 * client program has no folder, so it prints {@code canary NAME} to stderr, which reaches the run's
 * log. The search deletes its valid runs, so each such file is kept open from the moment that it
 * appears.
 */
final class TriggerWatch implements AutoCloseable {
  /** Far shorter than the time from a trial's last request to the deletion of its run. */
  static final Duration POLL = Duration.ofMillis(20);

  /** The first trials that trigger a bug are kept, so that they can be replayed with it. */
  private static final int KEPT_PER_BUG = 2;

  /** What precedes the bug's name in a line of the run's log. */
  private static final Pattern FROM_CLIENT = Pattern.compile("^.* client program \\S+: canary ");

  private static final int MAX_CANARY_BYTES = 1 << 20;
  private static final JsonMapper JSON = JsonMapper.builder().build();

  final SortedMap<String, Yield> generators = new TreeMap<>();
  final SortedMap<String, Long> firstMillis = new TreeMap<>();
  final SortedSet<String> alarms = new TreeSet<>();

  private final Path out;
  private final Set<String> bugs;
  private final ProcessorUse cpu;
  private final Map<String, OpenRun> open = new HashMap<>();

  /** Runs are known by their own names, since the search moves one with a violation. */
  private final Set<String> finished = new HashSet<>();

  private long journalBytes;
  private long cpuMillis;

  /** A run that the journal does not list yet. {@code canaries} is by the files' identities. */
  private static final class OpenRun {
    final Map<Object, InputStream> canaries = new HashMap<>();
    byte @Nullable [] runJson;
  }

  /** {@code out} is the search's {@code --out}. Other names than those of the bugs are ignored. */
  TriggerWatch(Path out, Set<String> bugs, ProcessorUse cpu) {
    this.cpu = cpu;
    this.out = out;
    this.bugs = bugs;
  }

  /** The files {@code run.json} of the trials that were kept for a bug. */
  static List<Path> kept(Path out, String bug) {
    return entries(out.resolve("triggered").resolve(bug));
  }

  /** The processor time up to the end of the last finished trial. */
  long cpuMillis() {
    return cpuMillis;
  }

  /** Looks at the search once. */
  void poll() throws IOException {
    for (Path search : entries(out)) {
      Path journal = search.resolve("trials.jsonl");
      if (Files.exists(journal)) {
        for (Path kind : entries(search.resolve("runs"))) {
          if (!Files.isSymbolicLink(kind)) {
            entries(kind).stream().filter(run -> !finished.contains(name(run))).forEach(this::hold);
          }
        }
        readJournal(search, journal);
      }
    }
  }

  private void hold(Path folder) {
    OpenRun run = open.computeIfAbsent(name(folder), _ -> new OpenRun());
    try {
      List<Path> files = new ArrayList<>(List.of(new RunFiles(folder).log()));
      entries(folder.resolve("nodes")).forEach(node -> files.add(node.resolve("canaries")));
      for (Path file : files) {
        if (Files.exists(file)) {
          Object identity = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
          if (!run.canaries.containsKey(identity)) {
            run.canaries.put(identity, Files.newInputStream(file));
          }
        }
      }
      if (run.runJson == null && !run.canaries.isEmpty()) {
        run.runJson = Files.readAllBytes(folder.resolve("run.json"));
      }
    } catch (IOException _) {
      // The search is deleting the run.
    }
  }

  private void readJournal(Path search, Path journal) throws IOException {
    if (Files.size(journal) == journalBytes) {
      return;
    }
    String text;
    try (InputStream in = Files.newInputStream(journal)) {
      in.skipNBytes(journalBytes);
      text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
    text = text.substring(0, text.lastIndexOf('\n') + 1);
    journalBytes += text.length();
    List<JsonNode> trials = text.lines().map(JSON::readTree).filter(it -> it.has("job")).toList();
    long spent = cpu.millis() - cpuMillis;
    for (JsonNode trial : trials) {
      count(trial, search.resolve(trial.path("folder").asString("")), spent / trials.size());
    }
    open.entrySet().removeIf(it -> it.getValue().canaries.isEmpty());
  }

  private void count(JsonNode trial, Path folder, long millis) throws IOException {
    finished.add(name(folder));
    OpenRun run = Objects.requireNonNullElseGet(open.remove(name(folder)), OpenRun::new);
    SortedMap<String, Integer> triggered = new TreeMap<>();
    for (InputStream each : run.canaries.values()) {
      try (each) {
        new String(each.readNBytes(MAX_CANARY_BYTES), StandardCharsets.UTF_8)
            .lines()
            .map(line -> FROM_CLIENT.matcher(line).replaceFirst("").split(" ", 2)[0])
            .filter(bugs::contains)
            .forEach(bug -> triggered.put(bug, 1));
      }
    }
    String status = trial.path("status").asString("").toLowerCase(Locale.ROOT);
    if (status.equals("invalid")) {
      alarms.add(trial.path("anomaly").asString(""));
    }
    // Replays and shrinking only repeat a trial that has been counted.
    if (trial.at("/job/finding").asInt(0) > 0) {
      triggered.clear();
    }
    String generator = trial.at("/job/purpose").asString("");
    generators.merge(generator, new Yield(1, millis, triggered), Yield::plus);
    cpuMillis += millis;
    triggered.keySet().forEach(bug -> firstMillis.putIfAbsent(bug, cpuMillis));
    // A trial on a crash state cannot be repeated without that state.
    if (run.runJson != null && status.equals("valid") && !trial.at("/job/state").isObject()) {
      keep(run.runJson, triggered.keySet());
    }
  }

  private void keep(byte[] runJson, Set<String> triggered) throws IOException {
    for (String bug : triggered) {
      int before = kept(out, bug).size();
      if (before < KEPT_PER_BUG) {
        Path folder = Files.createDirectories(out.resolve("triggered").resolve(bug));
        Files.write(folder.resolve(before + 1 + ".json"), runJson);
      }
    }
  }

  private static String name(Path run) {
    return String.valueOf(run.getFileName());
  }

  /** Empty if the folder is missing, or has just been deleted. */
  private static List<Path> entries(Path folder) {
    String[] names = Objects.requireNonNullElse(folder.toFile().list(), new String[0]);
    return Stream.of(names).sorted().map(folder::resolve).toList();
  }

  @Override
  public void close() throws IOException {
    for (OpenRun run : open.values()) {
      for (InputStream each : run.canaries.values()) {
        each.close();
      }
    }
  }
}
