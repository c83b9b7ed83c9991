package dev.assay.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.WatchKind;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watches that stay: connection 1 watches, connection 2 changes. */
final class PersistentWatchesTest {
  private final NodeFixture fixture = new NodeFixture();

  @BeforeEach
  void twoClients() {
    fixture.open(1);
    fixture.open(2);
  }

  private void change(ClientRequest request) {
    fixture.send(2, request);
    fixture.broadcast.deliverAll();
    fixture.take(2);
  }

  private List<String> watching(ClientRequest request) {
    fixture.send(1, request);
    return NodeFixture.words(fixture.take(1));
  }

  private List<String> seen() {
    return NodeFixture.words(fixture.take(1));
  }

  @Test
  void aPersistentWatchFiresForEveryChangeOfANodeAndItsChildren() {
    assertThat(watching(new ClientRequest.AddWatch(1, "/a", false))).containsExactly("1 OK");
    change(NodeFixture.create(1, "/a"));
    change(NodeFixture.set(2, "/a", "y"));
    change(NodeFixture.set(3, "/a", "z"));
    change(NodeFixture.create(4, "/a/b"));
    change(NodeFixture.set(5, "/a/b", "y"));
    change(NodeFixture.delete(6, "/a/b"));
    change(NodeFixture.delete(7, "/a"));
    assertThat(seen())
        .containsExactly(
            "NODE_CREATED /a",
            "NODE_DATA_CHANGED /a",
            "NODE_DATA_CHANGED /a",
            "NODE_CHILDREN_CHANGED /a",
            "NODE_CHILDREN_CHANGED /a",
            "NODE_DELETED /a");
  }

  @Test
  void aRecursiveWatchFiresForEveryChangeInASubtree() {
    watching(new ClientRequest.AddWatch(1, "/a", true));
    change(NodeFixture.create(1, "/a"));
    change(NodeFixture.create(2, "/ab"));
    change(NodeFixture.create(3, "/a/b"));
    change(NodeFixture.create(4, "/a/b/c"));
    change(NodeFixture.set(5, "/a/b/c", "y"));
    change(NodeFixture.delete(6, "/a/b/c"));
    assertThat(seen())
        .containsExactly(
            "NODE_CREATED /a",
            "NODE_CREATED /a/b",
            "NODE_CREATED /a/b/c",
            "NODE_DATA_CHANGED /a/b/c",
            "NODE_DELETED /a/b/c");
  }

  @Test
  void severalWatchesOfOneClientFireOnce() {
    change(NodeFixture.create(1, "/a"));
    watching(new ClientRequest.AddWatch(1, "/", true));
    watching(new ClientRequest.AddWatch(2, "/a", false));
    watching(NodeFixture.data(3, "/a"));
    change(NodeFixture.set(2, "/a", "y"));
    assertThat(seen()).containsExactly("NODE_DATA_CHANGED /a");
    assertThat(fixture.node.inconsistencies()).isEmpty();
  }

  @Test
  void eachKindOfWatchIsFoundAndRemovedByItself() {
    change(NodeFixture.create(1, "/a"));
    watching(new ClientRequest.AddWatch(1, "/a", false));
    watching(new ClientRequest.AddWatch(1, "/a", true));
    watching(NodeFixture.data(1, "/a"));
    watching(NodeFixture.children(1, "/a"));
    for (WatchKind kind :
        List.of(
            WatchKind.DATA,
            WatchKind.CHILDREN,
            WatchKind.PERSISTENT,
            WatchKind.PERSISTENT_RECURSIVE)) {
      assertThat(watching(new ClientRequest.RemoveWatches(1, "/a", kind, false)))
          .containsExactly("1 OK");
      assertThat(watching(new ClientRequest.RemoveWatches(2, "/a", kind, true)))
          .containsExactly("2 OK");
      assertThat(watching(new ClientRequest.RemoveWatches(3, "/a", kind, true)))
          .containsExactly("3 NO_WATCHER");
    }
    assertThat(watching(new ClientRequest.RemoveWatches(4, "/a", WatchKind.ANY, false)))
        .containsExactly("4 NO_WATCHER");
    change(NodeFixture.set(2, "/a", "y"));
    assertThat(seen()).isEmpty();
  }

  @Test
  void onlyClientsWithReadPermissionAreNotified() {
    Acl blind = new Acl(List.of(new Acl.Entry(30, Acl.ANYONE)));
    watching(new ClientRequest.AddWatch(1, "/", true));
    change(
        NodeFixture.write(
            1, new Request.Create("/a", null, CreateMode.PERSISTENT, false, blind, -1)));
    change(NodeFixture.set(2, "/a", "y"));
    change(NodeFixture.create(3, "/a/b"));
    change(NodeFixture.delete(4, "/a/b"));
    change(NodeFixture.delete(5, "/a"));
    assertThat(seen()).containsExactly("NODE_CREATED /a/b", "NODE_DELETED /a/b");
  }

  @Test
  void persistentWatchesAreSetAgain() {
    fixture.send(
        1,
        new ClientRequest.SetWatches(
            1, 0, List.of(), List.of(), List.of(), List.of("/p"), List.of("/r")));
    change(NodeFixture.create(1, "/p"));
    change(NodeFixture.create(2, "/p/x"));
    change(NodeFixture.create(3, "/r"));
    change(NodeFixture.create(4, "/r/x"));
    assertThat(seen())
        .containsExactly(
            "1 OK",
            "NODE_CREATED /p",
            "NODE_CHILDREN_CHANGED /p",
            "NODE_CREATED /r",
            "NODE_CREATED /r/x");
  }

  @Test
  void aClientThatRestoresTooManyWatchesIsNotifiedToReread() {
    ServerSettings settings = ServerSettings.of(1000).withLimits(new ClientLimits(2, 9, 250));
    NodeFixture small = new NodeFixture(settings);
    small.open(1);
    List<String> paths = List.of("/", "/zookeeper", "/zookeeper/config");
    small.send(1, new ClientRequest.SetWatches(1, 9_999, paths, List.of(), List.of()));
    assertThat(NodeFixture.words(small.take(1)))
        .containsExactly("NODE_DATA_CHANGED /zookeeper/config", "1 OK");
    assertThat(small.env.closed).isEmpty();
  }
}
