package dev.assay.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.tree.Acl;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Request;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes that go by themselves; they are looked at every second. */
final class ContainersTest {
  private final NodeFixture fixture =
      new NodeFixture(
          ServerSettings.of(1000)
              .withFlags(
                  Flags.of(name ->
                      Map.of(
                              "extendedTypesEnabled",
                              "true",
                              "znode.container.checkIntervalMs",
                              "1000")
                          .getOrDefault(name, ""))));

  @BeforeEach
  void aClient() {
    fixture.open(1);
  }

  private void create(String path, CreateMode mode, long ttl) {
    fixture.send(
        1, NodeFixture.write(1, new Request.Create(path, null, mode, true, Acl.OPEN, ttl)));
    fixture.broadcast.deliverAll();
  }

  private void pass(long millis) {
    fixture.env.wall += millis;
    fixture.pass(1000);
    fixture.send(1, NodeFixture.plain(1, "/"));
    fixture.broadcast.deliverAll();
  }

  @Test
  void aContainerIsDeletedWithItsLastChild() {
    create("/c", CreateMode.CONTAINER, -1);
    pass(1000);
    assertThat(fixture.version("/c")).isZero();
    create("/c/x", CreateMode.PERSISTENT, -1);
    pass(1000);
    assertThat(fixture.version("/c")).isZero();
    fixture.send(1, NodeFixture.delete(2, "/c/x"));
    fixture.broadcast.deliverAll();
    pass(1000);
    assertThat(fixture.version("/c")).isEqualTo(-1);
  }

  @Test
  void anIdleTtlNodeIsDeleted() {
    create("/t", CreateMode.PERSISTENT_WITH_TTL, 2500);
    pass(2000);
    fixture.send(1, NodeFixture.set(2, "/t", "again"));
    fixture.broadcast.deliverAll();
    pass(2000);
    assertThat(fixture.version("/t")).isEqualTo(1);
    pass(1000);
    assertThat(fixture.version("/t")).isEqualTo(-1);
  }

  @Test
  void aChangeThatComesBeforeTheDeletionSavesTheNode() {
    create("/t", CreateMode.PERSISTENT_WITH_TTL, 500);
    fixture.env.wall += 1000;
    fixture.send(1, NodeFixture.set(2, "/t", "used"));
    fixture.pass(1000);
    assertThat(fixture.broadcast.waiting()).isEqualTo(2);
    fixture.broadcast.deliverAll();
    assertThat(fixture.version("/t")).isEqualTo(1);
  }

  @Test
  void anInvalidTtlIsRefused() {
    create("/t", CreateMode.PERSISTENT_WITH_TTL, 0);
    create("/t", CreateMode.PERSISTENT_WITH_TTL, 1L << 40);
    create("/t", CreateMode.PERSISTENT, 5);
    assertThat(NodeFixture.words(fixture.take(1)))
        .containsExactly("1 BAD_ARGUMENTS", "1 BAD_ARGUMENTS", "1 BAD_ARGUMENTS");
    NodeFixture plain = new NodeFixture();
    plain.open(1);
    plain.send(
        1,
        NodeFixture.write(
            1, new Request.Create("/t", null, CreateMode.PERSISTENT_WITH_TTL, true, Acl.OPEN, 5)));
    assertThat(NodeFixture.words(plain.take(1))).containsExactly("1 UNIMPLEMENTED");
  }

  @Test
  void aDeletionIsSubmittedOnceWhileCommitsStall() {
    create("/t", CreateMode.PERSISTENT_WITH_TTL, 500);
    fixture.env.wall += 1000;
    fixture.send(1, NodeFixture.set(2, "/t", "used"));
    fixture.pass(4000);
    assertThat(fixture.broadcast.waiting()).as("the write and one deletion").isEqualTo(2);

    fixture.broadcast.deliverAll();
    assertThat(fixture.version("/t")).isOne();
    pass(1000);
    assertThat(fixture.version("/t")).isEqualTo(-1);
  }
}
