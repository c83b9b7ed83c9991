package dev.assay.server.node;

import static dev.assay.server.node.NodeFixture.data;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who may do what: connection 1 belongs to ben, connection 2 to somebody else. */
final class AccessTest {
  /** Of {@code super:test}, as ZooKeeper's own tests have it. */
  private static final String SUPER = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

  private static final Acl CREATOR = new Acl(List.of(new Acl.Entry(31, "auth:")));
  private NodeFixture fixture = new NodeFixture();

  private void with(Map<String, String> flags) {
    Flags read = Flags.of(name -> flags.getOrDefault(name, ""));
    fixture = new NodeFixture(ServerSettings.of(1000).withFlags(read));
  }

  private List<String> ask(long connection, ClientRequest request) {
    fixture.send(connection, request);
    fixture.broadcast.deliverAll();
    return NodeFixture.words(fixture.take(connection));
  }

  private List<String> prove(long connection, String scheme, String proof) {
    return ask(connection, new ClientRequest.Authenticate(scheme, data(proof)));
  }

  private static ClientRequest create(int xid, String path, Acl acl) {
    return NodeFixture.write(
        xid, new Request.Create(path, null, CreateMode.PERSISTENT, false, acl, -1));
  }

  private void connect() {
    for (long connection = 1; connection <= 2; connection++) {
      fixture.send(
          connection,
          new ClientRequest.Connect(
              0, 4000, 0, new byte[16], false, List.of("ip:10.0." + connection + ".7")));
      fixture.broadcast.deliverAll();
      fixture.take(connection);
    }
  }

  @Test
  void onlyTheCreatorMayReadChangeOrDeleteBelowANode() {
    connect();
    assertThat(prove(1, "digest", "ben:secret")).containsExactly("proven");
    assertThat(ask(1, create(1, "/a", CREATOR))).containsExactly("1 OK");
    assertThat(ask(1, create(2, "/a/b", Acl.OPEN))).containsExactly("2 OK");
    assertThat(ask(2, NodeFixture.plain(1, "/a"))).containsExactly("1 NO_AUTH");
    assertThat(ask(2, NodeFixture.set(2, "/a", "x"))).containsExactly("2 NO_AUTH");
    assertThat(ask(2, create(3, "/a/c", Acl.OPEN))).containsExactly("3 NO_AUTH");
    assertThat(ask(2, NodeFixture.delete(4, "/a/b"))).containsExactly("4 NO_AUTH");
    assertThat(ask(2, NodeFixture.children(5, "/a"))).containsExactly("5 NO_AUTH");
    assertThat(ask(2, NodeFixture.write(6, new Request.SetAcl("/a", Acl.OPEN, -1))))
        .containsExactly("6 NO_AUTH");
    assertThat(ask(2, NodeFixture.multi(7, new Request.Check("/a", -1))))
        .containsExactly("7 [NO_AUTH]");
    assertThat(ask(2, NodeFixture.set(8, "/a/b", "x"))).containsExactly("8 OK");
    prove(2, "digest", "ben:secret");
    assertThat(ask(2, NodeFixture.plain(9, "/a"))).containsExactly("9 null");
    assertThat(ask(2, NodeFixture.delete(10, "/a/b"))).containsExactly("10 OK");
  }

  @Test
  void anInvalidAclIsRefused() {
    connect();
    assertThat(ask(1, create(1, "/a", CREATOR))).containsExactly("1 INVALID_ACL");
    for (String identity :
        List.of("", ":", "world:me", "digest:ben", "ip:10.0.0", "ip:::1/129", "x509:CN=a", "k:")) {
      Acl acl = new Acl(List.of(new Acl.Entry(31, identity)));
      assertThat(ask(1, create(1, "/a", acl))).as(identity).containsExactly("1 INVALID_ACL");
    }
    assertThat(ask(1, create(1, "/a", new Acl(List.of())))).containsExactly("1 INVALID_ACL");
  }

  @Test
  void anAddressMayStandForManyClients() {
    connect();
    Acl range = new Acl(List.of(new Acl.Entry(Acl.READ, "ip:10.0.0.0/23")));
    assertThat(ask(1, create(1, "/a", range))).containsExactly("1 OK");
    assertThat(ask(1, NodeFixture.plain(2, "/a"))).containsExactly("2 null");
    assertThat(ask(1, NodeFixture.set(3, "/a", "x"))).containsExactly("3 NO_AUTH");
    assertThat(ask(2, NodeFixture.plain(1, "/a"))).containsExactly("1 NO_AUTH");
  }

  @Test
  void theSuperuserBypassesAcls() {
    with(Map.of("DigestAuthenticationProvider.superDigest", SUPER));
    connect();
    prove(1, "digest", "ben:secret");
    ask(1, create(1, "/a", CREATOR));
    assertThat(prove(2, "digest", "super:wrong")).containsExactly("proven");
    assertThat(ask(2, NodeFixture.plain(1, "/a"))).containsExactly("1 NO_AUTH");
    prove(2, "digest", "super:test");
    assertThat(ask(2, NodeFixture.plain(2, "/a"))).containsExactly("2 null");
  }

  @Test
  void skipAclDisablesAclChecks() {
    with(Map.of("skipACL", "yes"));
    connect();
    prove(1, "digest", "ben:secret");
    ask(1, create(1, "/a", CREATOR));
    assertThat(ask(2, NodeFixture.plain(2, "/a"))).containsExactly("2 null");
  }

  @Test
  void theConfigurationIsOnlyRead() {
    connect();
    assertThat(ask(1, NodeFixture.plain(1, "/zookeeper/config"))).containsExactly("1 ");
    assertThat(ask(1, NodeFixture.set(2, "/zookeeper/config", "x"))).containsExactly("2 NO_AUTH");
    assertThat(ask(1, create(3, "/zookeeper/config/a", Acl.OPEN))).containsExactly("3 NO_AUTH");
  }

  @Test
  void aClientThatFailsAuthenticationIsDisconnected() {
    connect();
    assertThat(prove(1, "foo", "bar")).containsExactly("not proven");
    assertThat(fixture.env.closed).containsExactly(1L);
  }

  @Test
  void aClientIsServedAfterRequiredAuthentication() {
    with(Map.of("enforce.auth.enabled", "true", "enforce.auth.schemes", "digest"));
    connect();
    prove(1, "digest", "ben:secret");
    assertThat(ask(1, create(1, "/a", Acl.OPEN))).containsExactly("1 OK");
    assertThat(ask(2, NodeFixture.plain(1, "/a")))
        .containsExactly("1 SESSION_CLOSED_REQUIRE_SASL_AUTH");
    assertThat(fixture.env.closed).containsExactly(2L);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> with(Map.of("sessionRequireClientSASLAuth", "true")))
        .withMessageContaining("SASL");
  }

  @Test
  void aCertificateWithAnEmptySubjectIsNoSuperuser() {
    assertThat(new Authentication(Flags.DEFAULT).initial(List.of("x509:")))
        .doesNotContain(Acl.SUPER);
    Flags named = Flags.of(name -> name.endsWith(".superUser") ? "CN=root" : "");
    assertThat(new Authentication(named).initial(List.of("x509:CN=root"))).contains(Acl.SUPER);
  }

  @Test
  void hashesAreShownOnlyWithAdminPermission() {
    connect();
    prove(1, "digest", "ben:secret");
    String digest = "digest:ben:";
    Acl both = new Acl(List.of(new Acl.Entry(31, "auth:"), new Acl.Entry(Acl.READ, Acl.ANYONE)));
    ask(1, create(1, "/a", both));
    fixture.send(1, new ClientRequest.Read(2, new ReadRequest.GetAcl("/a")));
    fixture.send(2, new ClientRequest.Read(2, new ReadRequest.GetAcl("/a")));
    assertThat(fixture.take(1).toString()).contains(digest).doesNotContain("ben:x]");
    assertThat(fixture.take(2).toString()).contains("identity=digest:ben:x]");
  }

  @Test
  void aQuotaHoldsWhereItIsEnforced() {
    for (String enforced : List.of("true", "false")) {
      with(Map.of("enforceQuota", enforced));
      connect();
      ask(1, NodeFixture.create(1, "/a"));
      ask(1, create(2, "/zookeeper/quota/a", Acl.OPEN));
      String quota = "/zookeeper/quota/a/zookeeper_";
      ask(1, create(3, quota + "limits", Acl.OPEN));
      ask(
          1,
          NodeFixture.set(
              4, quota + "limits", "count=-1,bytes=1=;countHardLimit=2;byteHardLimit=4"));
      ask(1, create(5, quota + "stats", Acl.OPEN));
      assertThat(ask(1, NodeFixture.plain(6, quota + "stats")))
          .containsExactly("6 count=1,bytes=1");
      assertThat(ask(1, NodeFixture.create(7, "/a/b"))).containsExactly("7 OK");
      assertThat(ask(1, NodeFixture.plain(8, quota + "stats")))
          .containsExactly("8 count=2,bytes=2");
      String refused = enforced.equals("true") ? "QUOTA_EXCEEDED" : "OK";
      assertThat(ask(1, NodeFixture.create(9, "/a/c"))).containsExactly("9 " + refused);
      assertThat(ask(1, NodeFixture.set(10, "/a/b", "1234"))).containsExactly("10 " + refused);
      assertThat(ask(1, NodeFixture.delete(11, "/a/b"))).containsExactly("11 OK");
      assertThat(ask(1, NodeFixture.set(12, "/a", "12"))).containsExactly("12 OK");
    }
  }
}
