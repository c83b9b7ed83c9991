package dev.assay.ring.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Code;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.junit.jupiter.api.Test;

final class RouteTest {
  private static final View VIEW =
      new View(
          3, 64, List.of(new Ensemble("east", 1, List.of()), new Ensemble("west", 1, List.of())));

  private static final Route.Refused NOT_OFFERED = new Route.Refused(Code.UNIMPLEMENTED);

  /** A key that an ensemble owns. */
  static String owned(String ensemble, View view) {
    return IntStream.range(0, 1_000)
        .mapToObj(index -> "/key-" + index)
        .filter(path -> view.owner(path).name().equals(ensemble))
        .findFirst()
        .orElseThrow();
  }

  private static Route.To to(String ensemble) {
    return new Route.To(VIEW.ensemble(ensemble).orElseThrow());
  }

  private static Op create(String path, CreateMode mode) {
    return Op.create(path, new byte[3], Ids.OPEN_ACL_UNSAFE, mode);
  }

  @Test
  void aPathLeadsToItsOwner() {
    for (String ensemble : List.of("east", "west")) {
      String path = owned(ensemble, VIEW) + "/below";
      assertThat(Route.of(Records.create(path, 0), VIEW)).isEqualTo(to(ensemble));
      Asked read = Records.asked(Operation.GET_DATA, new GetDataRequest(path, true));
      assertThat(Route.of(read, VIEW)).isEqualTo(to(ensemble));
    }
    Asked top = Records.asked(Operation.GET_DATA, new GetDataRequest("/", false));
    assertThat(Route.of(top, VIEW)).isEqualTo(to("east"));
  }

  @Test
  void aMultiHasOneOwner() {
    String east = owned("east", VIEW);
    String west = owned("west", VIEW);
    Asked within =
        Records.multi(
            create(west, CreateMode.PERSISTENT),
            create(west + "/n-", CreateMode.EPHEMERAL_SEQUENTIAL),
            Op.setData(west, new byte[0], 0),
            Op.check(west, 1),
            Op.delete(west + "/old", -1));
    assertThat(within.paths()).hasSize(5);
    assertThat(Route.of(within, VIEW)).isEqualTo(to("west"));
    Asked across = Records.multi(Op.check(east, 1), create(west, CreateMode.PERSISTENT));
    assertThat(Route.of(across, VIEW)).isEqualTo(NOT_OFFERED);
    assertThat(Route.of(Records.multi(), VIEW)).isEqualTo(to("east"));
  }

  @Test
  void topLevelSequentialNodesAreRefused() {
    int sequential = CreateMode.PERSISTENT_SEQUENTIAL.toFlag();
    assertThat(Route.of(Records.create("/n-", sequential), VIEW)).isEqualTo(NOT_OFFERED);
    assertThat(Route.of(Records.create("/a/n-", sequential), VIEW)).isInstanceOf(Route.To.class);
    Asked several = Records.multi(create("/n-", CreateMode.EPHEMERAL_SEQUENTIAL));
    assertThat(Route.of(several, VIEW)).isEqualTo(NOT_OFFERED);
    Asked container = Records.multi(create("/n-", CreateMode.CONTAINER));
    assertThat(Route.of(container, VIEW)).isInstanceOf(Route.To.class);
  }

  @Test
  void reservedPathsAreNotAvailableToClients() {
    for (String path : List.of("/zookeeper/ring", RingNodes.VIEW, RingNodes.session(7))) {
      Asked read = Records.asked(Operation.GET_DATA, new GetDataRequest(path, false));
      assertThat(Route.of(read, VIEW)).isEqualTo(new Route.Refused(Code.NO_AUTH));
    }
    Asked quota = Records.create("/zookeeper/quota/a", 0);
    assertThat(Route.of(quota, VIEW)).isEqualTo(NOT_OFFERED);
    assertThat(Route.of(Records.create("/zookeeper/rings", 0), VIEW)).isEqualTo(to("east"));
  }

  @Test
  void theKeyListComesFromAllEnsembles() {
    Asked top = Records.asked(Operation.GET_CHILDREN, new GetChildrenRequest("/", false));
    assertThat(Route.of(top, VIEW)).isInstanceOf(Route.Everywhere.class);
    Asked count = Records.asked(Operation.COUNT_BELOW, new GetAllChildrenNumberRequest("/"));
    assertThat(Route.of(count, VIEW)).isEqualTo(NOT_OFFERED);
  }

  @Test
  void aMalformedRequestIsRefused() {
    byte[] whole = Records.create("/a", 0).frame();
    assertThatThrownBy(() -> Asked.read(new byte[5])).isInstanceOf(IllegalArgumentException.class);
    for (int length = 8; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> Asked.read(cut)).isInstanceOf(IllegalArgumentException.class);
    }
    byte[] endless = Records.frame(new RequestHeader(1, Operation.MULTI.number()));
    assertThatThrownBy(() -> Asked.read(endless)).isInstanceOf(IllegalArgumentException.class);
  }
}
