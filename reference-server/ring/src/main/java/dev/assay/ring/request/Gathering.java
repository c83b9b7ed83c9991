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
 * Scatters a request to the ensembles and merges their replies. {@code known} tests whether the
 * client already has a session at the named ensemble.
 */
public record Gathering(Asked asked, View view, Positions positions, Predicate<String> known) {
  private static final int CVERSION = 36;
  private static final int CHILDREN = 56;

  private record Watches(byte[] frame, boolean any) {}

  /** The request for each ensemble involved, by name. */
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
        // Without a session there, the client has no nodes or watches and has seen nothing.
        default -> {
          if (first || known.test(each.name())) {
            frames.put(each.name(), asked.frame());
          }
        }
      }
    }
    return frames;
  }

  /** The watches on an ensemble's own paths, with the last position that the client saw there. */
  private Watches watches(Ensemble ensemble) {
    ByteReader in = new ByteReader(asked.frame());
    ByteWriter out = new ByteWriter().int32(in.int32()).int32(in.int32());
    out.int64(positions.at(in.int64(), ensemble.name()));
    Predicate<String> owned = path -> owns(ensemble, path);
    Predicate<String> orTop = path -> path.equals("/") || owned.test(path);
    boolean any = false;
    int lists = asked.operation() == Operation.SET_WATCHES ? 3 : 5;
    for (int list = 0; list < lists; list++) {
      // Data and exists watches come first; the data of / is at one ensemble only.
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

  /** Merges the replies, keyed by ensemble name, into one for the client. */
  public byte[] merged(SortedMap<String, byte[]> answers) {
    byte[] first = answers.get(view.first().name());
    if (first == null) {
      throw new IllegalArgumentException("no response from the ring's first ensemble");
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

  /** The union of the names that each ensemble lists and owns. */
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

  /** The stat is the first ensemble's, except for the child version and count. */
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
