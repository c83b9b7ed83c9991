package dev.assay.ring.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class SessionEntryTest {
  private static SessionEntry again(SessionEntry entry) {
    return SessionEntry.read(new String(entry.write(), StandardCharsets.UTF_8));
  }

  @Test
  void theNextRouterFindsTheSessions() {
    SessionEntry entry = new SessionEntry();
    entry.add("east", new Login(1, new byte[] {1}, 4_000));
    entry.add("west", new Login(-2, new byte[] {2, -1}, 4_000));
    entry.add("east", new Login(3, new byte[] {3}, 5_000));
    SessionEntry read = again(entry);
    assertThat(read.backings()).hasSize(2);
    assertThat(read.at("east").orElseThrow().session()).isEqualTo(3);
    assertThat(read.at("east").orElseThrow().timeoutMillis()).isEqualTo(5_000);
    assertThat(read.at("west").orElseThrow().session()).isEqualTo(-2);
    assertThat(read.at("west").orElseThrow().password()).containsExactly(2, -1);
    assertThatThrownBy(() -> SessionEntry.read("session east"))
        .hasMessageContaining("a stored session has an invalid line");
  }

  /** The last answers may not have reached the client. */
  @Test
  void aPositionIsThatOfTheAnswerWhichTheClientGot() {
    SessionEntry entry = new SessionEntry();
    Positions positions = entry.positions();
    positions.resume(100);
    assertThat(positions.answered("east", 7)).isEqualTo(101);
    assertThat(positions.answered("west", 50)).isEqualTo(102);
    assertThat(positions.answered("east", 9)).isEqualTo(103);
    for (Positions each : new Positions[] {positions, again(entry).positions()}) {
      assertThat(each.at(103, "east")).isEqualTo(9);
      assertThat(each.at(102, "east")).isEqualTo(7);
      assertThat(each.at(101, "west")).isZero();
      assertThat(each.at(500, "west")).isEqualTo(50);
    }
  }

  @Test
  void ofManyAnswersTheLastOnesAreKept() {
    SessionEntry entry = new SessionEntry();
    for (int answer = 0; answer < 10_000; answer++) {
      entry.positions().answered(answer % 2 == 0 ? "east" : "west", answer);
    }
    assertThat(entry.write()).hasSizeLessThan(4_000);
    assertThat(again(entry).positions().at(10_000, "west")).isEqualTo(9_999);
    assertThat(again(entry).positions().at(5, "west")).isZero();
  }
}
