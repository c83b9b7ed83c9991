package dev.assay.systems.zookeeper.client;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

/**
 * The fault {@code membership} through {@code reconfig}. {@code line} gives a node's {@code
 * server.N} value.
 */
public record Reconfig(Function<NodePlan, String> line) implements Membership {
  /** The setting that enables the fault. */
  public static final String ENABLED = "reconfigEnabled";

  private static final String LOGIN = "assay:members";
  private static final int MILLIS = 3_000;

  public static boolean isEnabled(Map<String, String> settings) {
    return "true".equals(settings.get(ENABLED));
  }

  /** Only a run that names the fault changes its servers' configuration for it. */
  public static Map<String, String> settingsFor(List<String> faults) {
    return faults.contains(ActionKind.MEMBERSHIP.word()) ? Map.of(ENABLED, "true") : Map.of();
  }

  /** The keys that make this class a superuser. */
  public static Map<String, String> superuser() {
    return Map.of("DigestAuthenticationProvider.superDigest", "assay:DL0AZNb+BvV1+NBXiXIAfXU6qMQ=");
  }

  /** The server with this ability, or with the advice how to get it. */
  public ServerDefinition offeredBy(ServerDefinition server, Map<String, String> settings) {
    if (SecureSetting.isOn(settings)) {
      return server.without("its client has no TLS; omit --set secure", ActionKind.MEMBERSHIP);
    }
    return isEnabled(settings)
        ? server.with(Membership.class, this)
        : server.without("it needs --set " + ENABLED + "=true", ActionKind.MEMBERSHIP);
  }

  /** Opening the session is a write, so the node is up to date. */
  @Override
  public List<String> members(NodePlan asked) throws IOException, InterruptedException {
    String text = "\n" + call(asked, admin -> admin.getConfig(false, new Stat()));
    return asked.numbers().entrySet().stream()
        .filter(node -> text.contains("\nserver." + node.getValue() + "="))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  @Override
  public void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    if (members(asked).contains(member.name())) {
      var _ =
          call(asked, admin -> admin.reconfigure(null, "" + member.number(), null, -1, new Stat()));
    }
  }

  @Override
  public void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    String server = "server." + member.number() + "=" + line.apply(member);
    if (!members(asked).contains(member.name())) {
      var _ = call(asked, admin -> admin.reconfigure(server, null, null, -1, new Stat()));
    }
  }

  private interface Call {
    byte[] on(ZooKeeperAdmin admin) throws KeeperException, InterruptedException;
  }

  private static String call(NodePlan node, Call call) throws IOException, InterruptedException {
    if (!new Ensemble().status("127.0.0.1", node.clientPort()).serves()) {
      throw new IOException(node.name() + " is not serving");
    }
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, "" + MILLIS);
    ZooKeeperAdmin admin =
        new ZooKeeperAdmin("127.0.0.1:" + node.clientPort(), MILLIS, _ -> {}, config);
    try {
      admin.addAuthInfo("digest", LOGIN.getBytes(StandardCharsets.UTF_8));
      return new String(call.on(admin), StandardCharsets.UTF_8);
    } catch (KeeperException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      admin.close();
    }
  }
}
