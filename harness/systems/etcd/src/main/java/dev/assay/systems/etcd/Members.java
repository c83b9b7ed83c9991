package dev.assay.systems.etcd;

import com.google.protobuf.MessageLite;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberRemoveRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Changes the members of a cluster that Assay has started. They are known by their peer URLs. */
record Members(Connector connector) implements Membership {
  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** The file that marks a node which is no founding member. */
  private static final String JOINS = "joins";

  /** The value of {@code --initial-cluster-state}. */
  static String initialState(NodePlan plan) {
    return Files.exists(plan.folder().resolve(JOINS)) ? "existing" : "new";
  }

  @Override
  public List<String> members(NodePlan asked) throws IOException {
    Map<String, Long> ids = ids(asked);
    return asked.numbers().keySet().stream()
        .filter(node -> ids.containsKey(EtcdSystem.peerUrl(asked, node)))
        .toList();
  }

  /** A member lists what it has applied, so a linearizable read comes first. */
  private Map<String, Long> ids(NodePlan asked) throws IOException {
    var _ = ask(asked, "KV/Range", RevisionMessages.range("none", 0));
    byte[] list = ask(asked, "Cluster/MemberList", MemberListRequest.getDefaultInstance());
    Map<String, Long> ids = new TreeMap<>();
    for (Member member : MemberListResponse.parseFrom(list).getMembersList()) {
      member.getPeerURLsList().forEach(url -> ids.put(url, member.getID()));
    }
    return ids;
  }

  @Override
  public void leave(NodePlan member, NodePlan asked) throws IOException {
    Long id = ids(asked).get(EtcdSystem.peerUrl(asked, member.name()));
    if (id != null) {
      var _ =
          ask(asked, "Cluster/MemberRemove", MemberRemoveRequest.newBuilder().setID(id).build());
    }
  }

  @Override
  public void join(NodePlan member, NodePlan asked) throws IOException {
    Files.writeString(
        member.folder().resolve(JOINS),
        "This node joins an existing cluster.\n",
        StandardOpenOption.CREATE,
        LinkOption.NOFOLLOW_LINKS);
    String url = EtcdSystem.peerUrl(asked, member.name());
    if (!ids(asked).containsKey(url)) {
      var _ =
          ask(asked, "Cluster/MemberAdd", MemberAddRequest.newBuilder().addPeerURLs(url).build());
    }
  }

  private byte[] ask(NodePlan asked, String method, MessageLite request) throws IOException {
    RawConnection member = connector.raw(asked.name(), "127.0.0.1:" + asked.clientPort());
    try {
      return RawConnection.await(member.call(method, request), LIMIT);
    } catch (IOException e) {
      throw new IOException(asked.name() + ": " + method + ": " + e.getMessage(), e);
    } finally {
      member.close();
    }
  }
}
