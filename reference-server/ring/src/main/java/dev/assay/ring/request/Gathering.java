package dev.assay.ring.request;

import dev.assay.ring.request.OwnRequests.Answer;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A request that all ensembles answer, and the merging of their answers.
 *
 * @param positions how far the client has followed the ensembles
 * @param known whether the client has a session already at the ensemble of that name
 */
public record Gathering(Asked asked, View view, Positions positions, Predicate<String> known) {
  private static final int CVERSION = 36;
  private static final int CHILDREN = 56;

  private record Watches(byte[] frame, boolean any) {}

  /** What each ensemble is asked that has to do with it, by its name. */
  public SortedMap<String, byte[]> frames() {
    SortedMap<String, byte[]> frames = new TreeMap<>();
    for (Ensemble each : view.ensembles()) {
      boolean first = each.equals(view.first());
      switch (asked.operation()) {
        case SET_WATCHES, SET_WATCHES2 -> {
          Watches own = watches(each);
          if (first || own.any) {
            frames.put(each.name(), own.frame);
          }
        }
        case GET_CHILDREN, GET_CHILDREN2, ADD_WATCH -> frames.put(each.name(), asked.frame());
        // Where the client has no session it has no nodes and no watches, and has seen nothing.
        default -> {
          if (first || known.test(each.name())) {
            frames.put(each.name(), asked.frame());
          }
        }
      }
    }
    return frames;
  }

  /**
   * The part that is about an ensemble's own paths, with the position of that ensemble up to which
   * the client knows what has happened.
   */
  private Watches watches(Ensemble ensemble) {
    ByteReader in = new ByteReader(asked.frame());
    ByteWriter out = new ByteWriter().int32(in.int32()).int32(in.int32());
    out.int64(positions.at(in.int64(), ensemble.name()));
    Predicate<String> owned = path -> owns(ensemble, path);
    Predicate<String> orTop = path -> path.equals("/") || owned.test(path);
    boolean any = false;
    int lists = asked.operation() == Operation.SET_WATCHES ? 3 : 5;
    for (int list = 0; list < lists; list++) {
      // Watches of data and of existence come first, and / has its data at one ensemble.
      Predicate<String> here = list < 2 ? owned : orTop;
      List<String> paths = Frames.texts(in).stream().filter(here).toList();
      any |= !paths.isEmpty();
      Frames.texts(out, paths);
    }
    return new Watches(out.toBytes(), any);
  }

  private boolean owns(Ensemble ensemble, String path) {
    return !RingNodes.holds(path) && view.owner(path).name().equals(ensemble.name());
  }

  /** The answer for the client, of those of all ensembles by their names. */
  public byte[] merged(SortedMap<String, byte[]> answers) {
    byte[] first = answers.get(view.first().name());
    if (first == null) {
      throw new IllegalArgumentException("no answer of the first ensemble");
    }
    boolean oneSuffices =
        asked.operation() == Operation.CHECK_WATCHES
            || asked.operation() == Operation.REMOVE_WATCHES;
    for (byte[] each : answers.values()) {
      if (oneSuffices == (Frames.error(each) == 0)) {
        return each;
      }
    }
    return switch (asked.operation()) {
      case GET_CHILDREN, GET_CHILDREN2 -> children(first, answers);
      case GET_EPHEMERALS -> list(first, names(answers, "")).toBytes();
      default -> first;
    };
  }

  /** What each ensemble lists of its own. */
  private List<String> names(SortedMap<String, byte[]> answers, String above) {
    TreeSet<String> all = new TreeSet<>();
    for (Ensemble each : view.ensembles()) {
      byte[] answer = answers.get(each.name());
      if (answer != null) {
        Answer.of(answer).names().stream()
            .filter(name -> owns(each, above + name))
            .forEach(all::add);
      }
    }
    return new ArrayList<>(all);
  }

  private ByteWriter list(byte[] first, List<String> names) {
    ByteReader head = new ByteReader(first);
    ByteWriter out = Frames.header(head.int32(), head.int64(), 0);
    Frames.texts(out, names);
    return out;
  }

  /** The stat is the first ensemble's, but for what counts children. */
  private byte[] children(byte[] first, SortedMap<String, byte[]> answers) {
    List<String> names = names(answers, "/");
    byte[] list = list(first, names).toBytes();
    if (asked.operation() == Operation.GET_CHILDREN) {
      return list;
    }
    int changes = 0;
    for (byte[] each : answers.values()) {
      changes += ByteBuffer.wrap(each).getInt(each.length - Frames.STAT + CVERSION);
    }
    byte[] whole = Frames.joined(list, first, first.length - Frames.STAT, first.length);
    int stat = whole.length - Frames.STAT;
    ByteBuffer.wrap(whole).putInt(stat + CVERSION, changes).putInt(stat + CHILDREN, names.size());
    return whole;
  }
}
