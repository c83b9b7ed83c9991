package dev.assay.checker.lease;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.lease.Registrations.Registration;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the guarantee {@code discovery} on one group, whose list may come from a cache. The
 * operations are {@code announce}, {@code alive} and {@code withdraw}, whose value is a member's
 * id, and {@code discover}, which returns the ids. Anomalies:
 *
 * <ul>
 *   <li>{@code phantom}: a list has an id that no client has announced;
 *   <li>{@code not-removed}: it has a member that withdrew or died more than the {@linkplain Calm
 *       deadline} before; {@code returned} if that client has seen the member gone since;
 *   <li>{@code unlisted}: it lacks a member that was announced more than the deadline before, and
 *       that later answers {@code alive};
 *   <li>{@code stuck}: a client cannot announce, withdraw or discover for that long.
 * </ul>
 *
 * <p>Time is linear in the number of lists times the number of clients.
 */
public final class DiscoveryChecker implements Checker {
  public static final String NAME = "discovery";
  private static final String PHANTOM = "phantom";
  private static final String RETURNED = "returned";
  private static final String NOT_REMOVED = "not-removed";
  private static final String UNLISTED = "unlisted";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(
        NAME, () -> LeaseClaims.in(history).check(it -> new Audit(history, it).result()));
  }

  private static final class Audit {
    private final Tally tally =
        new Tally(NAME, PHANTOM, RETURNED, NOT_REMOVED, UNLISTED, Calm.STUCK);
    private final List<OperationRecord> operations;
    private final Registrations registrations;
    private final LeaseClaims claims;
    private final Calm calm;
    private final String untested;

    /** By client, its latest list, and the latest one from which each member had disappeared. */
    private final Map<Integer, OperationRecord> latest = new TreeMap<>();

    private final Map<List<Object>, OperationRecord> dropped = new HashMap<>();
    private final Set<Integer> lagging = new HashSet<>();

    Audit(List<Entry> history, LeaseClaims claims) {
      this.calm = new Calm(history);
      this.claims = claims;
      this.untested = GrantChecker.untestedExpiry(history, LockStates.holds(history));
      this.operations = Operations.ofClients(history);
      this.registrations = new Registrations(history, operations, calm);
    }

    Guarantee result() {
      List<OperationRecord> lists =
          operations.stream().filter(it -> it.ok() && it.f().equals("discover")).toList();
      lists.forEach(this::audit);
      calm.requireProgress(
          operations.stream().filter(it -> !it.f().equals("alive")).toList(),
          it -> it.ok() || Registrations.withdraws(it),
          tally);
      tally.doubtIf(tally.count("listed") == 0, "No list had a member, so nothing was tested.");
      tally.doubtIf(
          calm.recovered() && !lagging.isEmpty(),
          "A client's last list was out of date, but the run ended before its deadline.");
      String valid =
          String.format(
              Locale.ROOT,
              "All %,d lists followed the %,d registrations in time.",
              lists.size(),
              registrations.count());
      return calm.unlessExcused(
          tally.conclude(Map.of("lists", (long) lists.size()), valid + untested),
          Set.of(NOT_REMOVED, UNLISTED, Calm.STUCK));
    }

    private void audit(OperationRecord list) {
      int client = calm.client(list);
      Set<Object> ids = ids(list);
      OperationRecord before = latest.put(client, list);
      for (Object id : before == null ? Set.of() : ids(before)) {
        if (!ids.contains(id)) {
          dropped.put(List.of(client, id), list);
        }
      }
      lagging.remove(client);
      tally.add("listed", ids.size());
      ids.forEach(id -> auditListed(list, id));
      for (Registration member : registrations.during(list)) {
        if (!ids.contains(member.id())) {
          auditMissing(list, member);
        }
      }
    }

    private void auditListed(OperationRecord list, Object id) {
      Registration member = registrations.latestBefore(id, list);
      if (member == null) {
        tally.violation(PHANTOM, list, () -> phantom(list, id));
        return;
      }
      Entry end = member.ended;
      if (end == null || end.index() > list.invokeIndex()) {
        return;
      }
      lagging.add(calm.client(list));
      if (calm.after(end.time()) < list.invoke().time()) {
        OperationRecord gone = dropped.get(List.of(calm.client(list), id));
        OperationRecord since = gone != null && gone.returnIndex() > end.index() ? gone : null;
        tally.violation(
            since == null ? NOT_REMOVED : RETURNED, list, () -> dead(list, member, since));
      }
    }

    private void auditMissing(OperationRecord list, Registration member) {
      long deadline = Math.max(calm.deadline(), claims.nanos() + claims.noticeNanos());
      long from = list.invoke().time() - deadline;
      boolean silent = claims.noticeMillis() == LeaseClaims.NEVER;
      if (silent && !calm.since(member.announce.invoke().time() - deadline, list)) {
        return;
      }
      lagging.add(calm.client(list));
      OperationRecord claim = member.lastClaim;
      if (member.announce.lastEntry().time() < from
          && calm.since(from, list)
          && claim != null
          && claim.invokeIndex() > list.returnIndex()) {
        tally.violation(UNLISTED, list, () -> unlisted(list, member, claim));
      }
    }

    private static Set<Object> ids(OperationRecord list) {
      return new LinkedHashSet<>(Values.list(list.lastEntry()));
    }

    private Explanation phantom(OperationRecord list, Object id) {
      String name = Words.value(id);
      return Explanation.of(
              "client %d listed the member %s, which no client had announced",
              calm.client(list), name)
          .then("No announcement of %s can have taken effect by %s.", name, Words.end(list))
          .then("However, %s listed it.", list)
          .broken(list, "lists %s", name);
    }

    private Explanation dead(
        OperationRecord list, Registration member, @Nullable OperationRecord gone) {
      Entry end = Objects.requireNonNull(member.ended);
      String how = LockStates.endedClient(end) < 0 ? "withdrew" : "died";
      return Explanation.of(
              "client %d %s the member %s, %s after it %s",
              calm.client(list),
              gone == null ? "still listed" : "again listed",
              member.id(),
              GrantChecker.seconds(list.invoke().time() - end.time()),
              how)
          .then(
              "The member %s %s at %s, and was not announced again.",
              member.id(), how, end.moment())
          .then("%s", calm.excludesLag())
          .thenIf(gone != null, "The member had already disappeared from %s.", gone)
          .then("However, %s listed it.", list)
          .showing(member.announce)
          .known(end, "%s is no member", member.id())
          .known(gone, "%s has disappeared", member.id())
          .broken(list, "lists %s", member.id());
    }

    private Explanation unlisted(OperationRecord list, Registration member, OperationRecord claim) {
      return Explanation.of(
              "client %d did not list the live member %s at %s",
              calm.client(list), member.id(), GrantChecker.seconds(list.invoke().time()))
          .then(
              "Client %d announced it at %s, and still considered it registered at %s.",
              calm.client(claim), Words.end(member.announce), Words.begin(claim))
          .then("%s", calm.excludesLag())
          .then("However, %s did not list it.", list)
          .known(member.announce, "%s is a member", member.id())
          .broken(list, "%s is missing", member.id())
          .known(claim, "%s is still alive", member.id());
    }
  }
}
