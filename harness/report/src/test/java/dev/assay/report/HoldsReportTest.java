package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.RoleAnswer;
import dev.assay.checker.invariant.RoleAnswer.Role;
import dev.assay.checker.judge.LikeliestCause;
import dev.assay.checker.lease.GrantChecker;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LeaseKeptChecker;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.run.CircumstanceFinder;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.history.ReportInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HoldsReportTest {
  private static final long MILLI = 1_000_000;
  private static final long CLIENTS = 40;
  private static final Actor NEMESIS = new Actor.Nemesis();

  @TempDir private Path folder;
  private final List<Entry> lines = new ArrayList<>();
  private LeaseClaims claims = new LeaseClaims(2_000, 0, false, false, false);
  private String workload = "lock";
  private String key = "l0";
  private long next;

  @Test
  @Tag("runs")
  void anOverlapComesFirstWithItsWaitsHoldsAndFaults() throws IOException {
    twoHolders();
    fault(1_500, 5_000, "client-clock-jump", Map.of("clients", List.of(0L)));
    fault(2_500, 2_600, "kill", Map.of("nodes", List.of("n2")));
    String page = page(new MutualExclusionChecker());
    assertThat(page)
        .containsSubsequence(
            "two clients held the same lock at once", "class=\"holders\"", ">The proof</h2>");
    assertThat(text(page))
        .contains("Client 1 got the lock l0 at 3.000 s while client 0 still held it,")
        .contains("both claimed it for 600 ms. Client 0 last confirmed its hold 400 ms after")
        .contains("|overlap: 600 ms|", "|client 1|2.700 s|3.000 s|waits|")
        .contains(
            "|client 0|1.000 s|3.600 s|holds (2 confirmations, the last at 3.400 s), then begins")
        .contains("|client 1|3.000 s|5.000 s|holds (no confirmation), until the run ends|")
        .contains("|client 0|1.500 s|5.000 s|client-clock-jump of client 0|")
        .contains("|servers|2.500 s|2.600 s|kill of n2|")
        .contains("A lease lasts 2.0 s.", "sees neither the client's own renewals");
  }

  @Test
  void aStaleReleaseAndItsFaultComeFirstWithoutBystandersOrLaterFaults() throws IOException {
    call(90, 100, 2, "acquire", null);
    twoHolders();
    call(2_800, 2_810, 2, "release", null);
    fault(200, 2_750, "client-pause", Map.of("clients", List.of(2L)));
    fault(1_100, 2_950, "client-cut", Map.of("clients", List.of(7L)));
    fault(3_100, 3_300, "kill", Map.of("nodes", List.of("n2")));
    assertThat(page(new MutualExclusionChecker()).replaceFirst("(?s)>The proof</h2>.*", ""))
        .containsSubsequence(
            "It followed the client-pause of client 2, from 0.2000 s to 2.7500 s, which outlasted",
            "client 2, a former holder, sent a stale release during the hold of client 0",
            ">stale release<")
        .doesNotContain("client-cut of client 7", "kill of n2");
  }

  @Test
  void onlyAClientThatRenewsInItsWorkHasRenewals() throws IOException {
    twoHolders();
    claims = LeaseClaims.OF_SESSIONS;
    assertThat(text(page(new MutualExclusionChecker())))
        .contains("that the server accepted")
        .doesNotContain("renewal");
    workload = "etcd-lock";
    assertThat(text(page(new MutualExclusionChecker()))).contains("holds (2 renewals, the last at");
  }

  @Test
  void aStallShowsTheEndedHolderAndNoClientOfAnotherLock() throws IOException {
    call(90, 100, 0, "acquire", null);
    fault(500, 1_000, "client-kill", Map.of("clients", List.of(0L)));
    event(500, NEMESIS, LockStates.CLIENT_ENDED, Map.of("client", 0L, "detail", "killed"));
    call(200, 9_000, 1, "acquire", "held");
    key = "l1";
    call(300, 310, 2, "acquire", null);
    String page = page(new GrantChecker());
    assertThat(text(page))
        .contains("For 8.0 s from 1.000 s on, clients waited for the lock l0, none held it")
        .contains("|stall: 8.0 s|", "|■|", "|client 1|0.200 s|9.000 s|waits|")
        .contains("|client 0|0.100 s|0.500 s|holds (no confirmation), then its process ends|")
        .doesNotContain("client 2");
    assertThat(page)
        .contains("<span class=\"targets\">client 0</span>", "<td>client 0 ended: killed</td>")
        .contains("Meanwhile: client-kill of client 0, from 0.5000 s");
  }

  @Test
  void aLostLeaseEndsWhereItsHolderLearnsOfIt() throws IOException {
    call(90, 100, 0, "acquire", null);
    call(3_500, 3_501, 0, "alive", null);
    call(3_600, 3_601, 0, "release", null);
    call(3_990, 4_000, 1, "acquire", null);
    call(5_000, 5_001, 1, "alive", null);
    call(6_490, 6_500, 1, "alive", "expired");
    assertThat(text(page(new LeaseKeptChecker())))
        .contains("Client 1 got the lock l0 at 4.000 s. Without any fault, it learnt 2.5 s later")
        .contains("|lost after 2.5 s|", "|✕|")
        .contains("|holds (1 confirmation, the last at 5.000 s), then learns of the loss|");
  }

  @Test
  void twoLeadingNodesGetARowForEachNode() throws IOException {
    role(100, "n3", Role.FOLLOWER);
    List.of(1_000, 3_100, 3_300, 6_000).forEach(millis -> role(millis, "n1", Role.LEADER));
    List.of(3_000, 3_200, 5_000).forEach(millis -> role(millis, "n2", Role.LEADER));
    role(5_100, "n2", Role.FOLLOWER);
    fault(1_200, 2_000, "pause", Map.of("nodes", List.of("n1")));
    Checker checker =
        (history, _) -> {
          List<Entry> turns =
              history.stream().filter(it -> it.time() / MILLI / 1_000 == 3).toList();
          return List.of(Guarantee.invalid("invariants", "two-leaders", "Two.", List.of(), turns));
        };
    assertThat(text(page(checker)))
        .contains("For 2.0 s from 3.000 s on, n1 and n2 both reported that they lead.")
        .contains("|overlap: 2.0 s|", "|n3|", "|n1|1.200 s|2.000 s|pause of n1|")
        .contains("|n2|3.000 s|5.100 s|leads (3 reports, the last at 5.000 s), then reports that");
  }

  @Test
  void aLongHistoryGivesASmallFigureWithBothHolders() throws IOException {
    call(90, 100, 38, "acquire", null);
    call(990, 1_000, 39, "acquire", null);
    for (long millis = 1_010; millis < 100_000; millis += 10) {
      call(millis, millis + 1, 38, "alive", null);
      call(millis, millis + 1, 39, "alive", null);
      call(millis, millis + 1, (int) (millis / 10 % 30), "acquire", "held");
    }
    for (long millis = 200; millis < 700; millis += 50) {
      fault(millis, millis + 10, "kill", Map.of("nodes", List.of("n1")));
    }
    String page = page(new MutualExclusionChecker());
    assertThat(section(page)).hasSizeLessThan(30_000);
    assertThat(text(page))
        .contains("|client 38|", "|client 39|", "Not shown: 20 rows. Not shown: 6 faults.");
  }

  @Test
  void aFaultOfAllClientsHasOneRow() throws IOException {
    twoHolders();
    fault(2_500, 2_600, "client-reset", Map.of("clients", List.of(0L, 1L)));
    assertThat(text(page(new MutualExclusionChecker())))
        .contains("|all clients|2.500 s|2.600 s|client-reset|")
        .containsOnlyOnce("2.600 s|client-reset");
  }

  @Test
  void aKeyStaysText() throws IOException {
    key = Samples.HOSTILE;
    twoHolders();
    assertThat(section(page(new MutualExclusionChecker())))
        .contains("the lock &lt;/script&gt;")
        .doesNotContain("<script", "<img");
  }

  @Test
  void otherViolationsHaveNoFigure() throws IOException {
    assertThat(written(Samples.invalid(200))).doesNotContain("class=\"holders\"");
  }

  private void twoHolders() {
    call(990, 1_000, 0, "acquire", null);
    call(2_000, 2_001, 0, "alive", null);
    call(2_700, 2_710, 41, "acquire", "held");
    call(2_990, 3_000, 41, "acquire", null);
    call(3_400, 3_401, 0, "alive", null);
    call(3_600, 3_601, 0, "release", null);
  }

  private void call(long from, long until, int process, String f, @Nullable String error) {
    Entry invocation =
        Entry.line(0, EntryType.INVOKE, new Actor.Client(process), f, Map.of("token", ++next))
            .withOp(next)
            .withKey(key)
            .withSession("s" + process);
    lines.add(invocation.withTime(from * MILLI));
    EntryType outcome = error == null ? EntryType.OK : EntryType.FAIL;
    lines.add(invocation.withTime(until * MILLI).withType(outcome).withError(error));
  }

  private void fault(long from, long until, String kind, Map<String, Object> targets) {
    long id = ++next;
    for (long millis : List.of(from, until)) {
      Map<String, Object> value = new HashMap<>(targets);
      value.putAll(Map.of("fault", id, "phase", millis == from ? "begin" : "end"));
      value.putAll(Map.of("applied", true, "proven", true));
      Entry line = Entry.line(0, EntryType.INVOKE, NEMESIS, kind, value).withOp(++next);
      lines.add(line.withTime(millis * MILLI));
      lines.add(line.withTime(millis * MILLI).withType(EntryType.INFO));
    }
  }

  private void role(long millis, String node, Role role) {
    event(millis, new Actor.Node(node), Events.ROLE, RoleAnswer.toValue(role, 0));
  }

  private void event(long millis, Actor actor, String f, Object value) {
    lines.add(Entry.line(0, EntryType.EVENT, actor, f, value).withTime(millis * MILLI));
  }

  private String page(Checker checker) throws IOException {
    Map<String, Object> run =
        Map.of("workload", workload, "concurrency", CLIENTS, Events.LEASE, claims.toValue(1_000));
    List<Entry> all = new ArrayList<>(lines);
    all.addFirst(Entry.line(0, EntryType.EVENT, NEMESIS, Events.RUN, run).withTime(0));
    all.sort(Comparator.comparingLong(Entry::time));
    List<Entry> history =
        IntStream.range(0, all.size()).mapToObj(i -> all.get(i).withIndex(i)).toList();
    Guarantee found = checker.check(history, Limits.DEFAULT).getFirst();
    Guarantee broken = CircumstanceFinder.addedTo(LikeliestCause.addedTo(found, history), history);
    assertThat(broken.verdict()).as(broken.reason()).isEqualTo(Verdict.INVALID);
    return written(
        Samples.input(
            Samples.valid(50).spec(), history, Verdict.INVALID, "", List.of(broken), "", Map.of()));
  }

  private String written(ReportInput input) throws IOException {
    Path page = folder.resolve("report.html");
    ReportWriter.write(input, page);
    return Files.readString(page);
  }

  private static String section(String page) {
    int from = page.indexOf("class=\"holders\"");
    return page.substring(from, page.indexOf("</section>", from));
  }

  /** The section's texts, with a bar in place of the tags between them. */
  private static String text(String page) {
    return section(page).replaceAll("(<[^>]*>)+", "|");
  }
}
