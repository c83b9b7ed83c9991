package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast.Status;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.broadcast.Members;
import dev.assay.server.tree.Caller;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides which members a node has, and which requests may change them. */
public final class Reconfiguration {
  /** Far more than the longest valid request. */
  private static final int MOST_CHARS = 64 << 10;

  private final ServerSettings settings;
  private final boolean enabled;
  private final long ignoredVersion;

  /** A server with fewer voters in its file is standalone, and no change may leave fewer. */
  private final int fewestVoters;

  private final boolean fileHasEnsemble;

  public Reconfiguration(ServerSettings settings) {
    this.settings = settings;
    this.enabled = settings.flags().on("reconfigEnabled", "false");
    this.ignoredVersion = settings.flags().ignoredMembersVersion();
    this.fewestVoters = settings.flags().on("standaloneEnabled", "true") ? 2 : 1;
    this.fileHasEnsemble = settings.members().voters().size() >= fewestVoters;
  }

  /**
   * The members of the last reconfiguration, or else those of the server's file. A file without
   * servers runs any data standalone.
   */
  public Configuration members(State state) {
    return state.members().version() > ignoredVersion && !settings.members().servers().isEmpty()
        ? state.members()
        : settings.members();
  }

  /**
   * The members that clients and operators see: none for a standalone server. This depends on the
   * server's own settings, so it must never enter the replicated state.
   */
  public Configuration shown(State state) {
    Configuration members = members(state);
    return members.version() > 0 || fileHasEnsemble ? members : Configuration.NONE;
  }

  /** The status that operators see: the only voter of an ensemble is its leader. */
  Status shown(Status status) {
    return fileHasEnsemble && status.mode().equals("standalone")
        ? new Status("leader", status.epoch(), status.position())
        : status;
  }

  /**
   * The level that the node reports. An ensemble reaches that of reconfiguration only if every
   * server enables it.
   */
  int level(State state) {
    return enabled || state.level() >= Members.LEVEL
        ? settings.featureLevel()
        : Math.min(settings.featureLevel(), Members.LEVEL - 1);
  }

  /**
   * The errors that any server can find, in ZooKeeper's order. A refused request never holds up
   * other writes.
   */
  Code obstacle(Request.Reconfig asked, Caller caller, State state) {
    if (!enabled) {
      return Code.RECONFIG_DISABLED;
    }
    if (settings.members().servers().isEmpty()) {
      return Code.UNIMPLEMENTED;
    }
    if (asked.joining().length() + asked.leaving().length() + asked.members().length()
        > MOST_CHARS) {
      return Code.BAD_ARGUMENTS;
    }
    if (!state.mayReconfigure(caller)) {
      if (isStale(asked, state)) {
        return Code.BAD_VERSION;
      }
      return changed(asked, state, 0) == null ? Code.BAD_ARGUMENTS : Code.NO_AUTH;
    }
    return state.level() < Members.LEVEL ? Code.UNIMPLEMENTED : Code.OK;
  }

  /**
   * On the leader, with all earlier entries applied: the draft of the change, or of its refusal.
   */
  byte[] decided(byte[] draft, State state, List<Integer> reachable, long token) {
    Envelope of = EnvelopeCodec.decode(draft);
    Request decision =
        of.request() instanceof Request.Reconfig asked && state.isInTurn(of)
            ? decision(asked, new Caller(of.session(), of.identities()), state, reachable, token)
            : new Request.Refused(Code.SYSTEM_ERROR);
    return EnvelopeCodec.draft(
        new Envelope(of.session(), of.attachment(), of.sequence(), of.identities(), 0, 0, decision),
        state.level());
  }

  private Request decision(
      Request.Reconfig asked, Caller caller, State state, List<Integer> reachable, long token) {
    Code code = obstacle(asked, caller, state);
    if (code != Code.OK) {
      return new Request.Refused(code);
    }
    if (isStale(asked, state)) {
      return new Request.Refused(Code.BAD_VERSION);
    }
    Configuration next = changed(asked, state, token);
    if (next == null) {
      return new Request.Refused(Code.BAD_ARGUMENTS);
    }
    return next.hasQuorum(reachable)
        ? new Request.SetMembers(new Configuration.Change(members(state), next))
        : new Request.Refused(Code.NEW_CONFIG_NO_QUORUM);
  }

  private boolean isStale(Request.Reconfig asked, State state) {
    return asked.version() != -1 && asked.version() != members(state).version();
  }

  private @Nullable Configuration changed(Request.Reconfig asked, State state, long token) {
    try {
      Configuration next =
          members(state).changed(asked.joining(), asked.leaving(), asked.members(), token);
      return next.voters().size() < fewestVoters ? null : next;
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }
}
