package dev.assay.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TrustedRoutersTest {
  private final TrustedRouters routers = new TrustedRouters(List.of("10.0.1.0/24"));

  @Test
  void onlyATrustedRouterAssertsAnAddress() {
    assertThat(routers.resolve(List.of("ip:10.0.1.5", "x509:CN=router", "forwarded:10.9.9.9")))
        .containsExactly("ip:10.9.9.9");
    assertThat(routers.resolve(List.of("ip:10.0.2.5", "forwarded:10.9.9.9")))
        .containsExactly("ip:?");
    assertThat(routers.resolve(List.of("ip:10.0.2.5", "forwarded:10.0.1.5")))
        .containsExactly("ip:?");
    assertThat(routers.resolve(List.of("ip:10.0.1.5", "forwarded:"))).containsExactly("ip:?");
    assertThat(routers.resolve(List.of("ip:10.0.2.5"))).containsExactly("ip:10.0.2.5");
  }

  @Test
  void aHostNameStopsTheStart() {
    assertThatThrownBy(() -> Flags.of(name -> name.equals(TrustedRouters.FLAG) ? "router1" : ""))
        .hasMessageContaining("ring.trustedRouters has the invalid entry 'router1'");
  }
}
