package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
  private final RequestMemory requests = new RequestMemory(100);
  private final List<String> told = new ArrayList<>();
  private final Runnable one = new Client(told, "one");
  private final Runnable other = new Client(told, "other");

  private record Client(List<String> told, String name) implements Runnable {
    @Override
    public void run() {
      told.add(name);
    }
  }

  @Test
  void clientsAreHeldBackUntilHalfIsAnswered() {
    requests.changed(99);
    assertThat(requests.mayGoOn(one)).isTrue();
    requests.changed(1);
    assertThat(requests.mayGoOn(one)).isFalse();
    assertThat(requests.mayGoOn(one)).isFalse();
    requests.changed(-49);
    assertThat(requests.mayGoOn(other)).as("nobody overtakes those who wait").isFalse();
    assertThat(told).isEmpty();
    requests.changed(-1);
    assertThat(told).containsExactly("one", "other");
    assertThat(requests.mayGoOn(one)).isTrue();
  }

  @Test
  void aRemovedClientIsNotNotified() {
    requests.changed(100);
    assertThat(requests.mayGoOn(one) || requests.mayGoOn(other)).isFalse();
    requests.forget(one);
    requests.changed(-100);
    assertThat(told).containsExactly("other");
  }
}
