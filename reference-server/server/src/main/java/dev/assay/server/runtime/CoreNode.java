package dev.assay.server.runtime;

import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.env.Env;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.node.Node;
import dev.assay.server.node.ServerNode;
import dev.assay.server.paxos.Paxos;
import dev.assay.server.zab.Zab;
import dev.assay.server.zab.ZabSettings;
import java.util.List;

/** Builds the server's core from a configuration. */
final class CoreNode {
  private CoreNode() {}

  static Node of(Env env, ServerConfig config) {
    ServerConfig.Limits limits = config.limits();
    ZabSettings zab =
        new ZabSettings(
            config.node(),
            config.peers().isEmpty() ? List.of(config.node()) : config.members(false),
            config.members(true),
            limits.tickMillis(),
            limits.initTicks(),
            limits.syncTicks(),
            limits.snapshotEvery(),
            1024L * limits.logKilobytes(),
            MemoryBudget.of(Runtime.getRuntime().maxMemory(), 1024L * limits.snapshotKilobytes()),
            config.core().bugs());
    return new ServerNode(
        env,
        config.core(),
        config.readOnlyMode(),
        application ->
            config.broadcast() == BroadcastKind.PAXOS
                ? Paxos.of(env, zab, application)
                : Zab.of(env, zab, application));
  }
}
