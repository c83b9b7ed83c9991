package dev.assay.plugin.app.host;

import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.app.Cache;
import dev.assay.plugin.app.Discovery;
import dev.assay.plugin.app.Elections;
import dev.assay.plugin.app.Hold;
import dev.assay.plugin.app.Locks;
import dev.assay.plugin.app.ReadWriteLocks;
import dev.assay.plugin.app.Semaphores;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One thread of an application, and what it holds. */
final class Caller {
  private final UsersClass code;

  /** The outermost first. */
  private final Deque<Hold> holds = new ArrayDeque<>();

  private Acquisition latest = _ -> Optional.empty();
  private Term term = new Term();

  private interface Acquisition {
    Optional<Hold> within(Duration wait) throws Exception;
  }

  Caller(UsersClass code) {
    this.code = code;
  }

  /** Returns the value of the completion. */
  @Nullable Object perform(Request request) throws Exception {
    String key = request.key();
    switch (request.f()) {
      case "acquire", "acquire-permit", "acquire-read", "acquire-write" ->
          acquire(acquisition(request), request);
      case "reenter" -> acquire(latest, request);
      case "downgrade" -> downgrade(request);
      case "campaign" -> {
        term = new Term();
        holds.add(Hold.of(term::lasts, code.as(Elections.class).campaign(key, term)));
      }
      case "lead" -> require(term.begin(request.patience()), NotDoneException.HELD);
      case "announce" -> holds.add(code.as(Discovery.class).announce(key, "" + request.value()));
      case "alive" ->
          require(!holds.isEmpty() && holds.getFirst().isHeld(), NotDoneException.EXPIRED);
      case "release-inner" -> release(Math.max(1, holds.size() - 1));
      case "release", "resign", "withdraw" -> release(0);
      case "configure" -> code.as(Cache.class).configure(key, request.value());
      case "view" -> {
        return code.as(Cache.class).view(key);
      }
      case "discover" -> {
        return List.copyOf(code.as(Discovery.class).discover(key));
      }
      default -> {
        // The first operation gives the constructor time to connect.
        var _ = code.as(Object.class);
        throw new NotDoneException("unsupported");
      }
    }
    return null;
  }

  private Acquisition acquisition(Request request) {
    String key = request.key();
    return switch (request.f()) {
      case "acquire" -> wait -> code.as(Locks.class).acquire(key, wait);
      case "acquire-write" -> wait -> code.as(ReadWriteLocks.class).acquireWrite(key, wait);
      case "acquire-permit" ->
          wait -> code.as(Semaphores.class).acquirePermit(key, (int) request.number("value"), wait);
      default -> wait -> code.as(ReadWriteLocks.class).acquireRead(key, wait);
    };
  }

  private void acquire(Acquisition how, Request request) throws Exception {
    latest = how;
    Optional<Hold> granted = how.within(request.patience());
    require(granted.isPresent(), NotDoneException.HELD);
    holds.add(granted.orElseThrow());
  }

  private void downgrade(Request request) throws Exception {
    acquire(acquisition(request), request);
    Hold reading = holds.removeLast();
    try {
      release(0);
    } finally {
      holds.add(reading);
    }
  }

  /** Releases all but some holds, the innermost first, as nested {@code finally} blocks would. */
  private void release(int kept) throws Exception {
    if (holds.size() > kept) {
      try {
        holds.removeLast().release();
      } finally {
        release(kept);
      }
    }
  }

  private static void require(boolean granted, String refusal) throws NotDoneException {
    if (!granted) {
      throw new NotDoneException(refusal);
    }
  }
}
