package dev.assay.cluster.packet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PacketRulesTest {
  private final LinkRules cuts =
      new LinkRules(Map.of("n1", "10.0.0.1", "n2", "10.0.0.2", "n3", "10.0.0.3"));

  private void cut(int fault, Link... links) {
    cuts.begin(new FaultAction(fault, ActionKind.CUT, List.of(), List.of(links), Map.of()));
  }

  @Test
  void whereBothDirectionsAreCutNothingPasses() {
    cut(0, new Link("n1", "n2"), new Link("n2", "n1"));
    assertThat(PacketRules.of(cuts.of("n1")))
        .containsExactly("-s 10.0.0.2 -p tcp --dport 61000:61199 -j DROP", "-s 10.0.0.2 -j DROP");
    assertThat(PacketRules.of(cuts.of("n2")))
        .containsExactly("-s 10.0.0.1 -p tcp --dport 61000:61199 -j DROP", "-s 10.0.0.1 -j DROP");
    assertThat(PacketRules.of(cuts.of("n3"))).isEmpty();
  }

  @Test
  void theCountersOfOneConnectionAreReadApartFromThoseOfCuts() {
    String iptables =
        """
        3 180 DROP 6 -- * * 10.0.0.2 0.0.0.0/0 tcp spt:4001 dpt:2380 flags:0x08/0x08
        9 468 DROP 6 -- * * 10.0.0.2 0.0.0.0/0 tcp spt:4001 dpt:2380
        5 260 DROP 0 -- * * 10.0.0.2 0.0.0.0/0
        """;
    String nft =
        """
        ip saddr 10.0.0.2 tcp sport 4001 tcp dport 2380 tcp flags & 0x8 == 0x8 \
        counter packets 3 bytes 9 drop
        ip saddr 10.0.0.2 tcp sport 4001 tcp dport 2380 drop
        ip saddr 10.0.0.2 counter packets 5 bytes 260 drop
        """;
    var three = new NetworkStack.Counted(new SocketTable.Pair(2380, 4001), 3);
    assertThat(PacketRules.dataPackets(iptables, "10.0.0.2")).containsExactly(three);
    assertThat(HostRules.dataPackets(nft, "10.0.0.2")).containsExactly(three);
    assertThat(PacketRules.count(iptables, List.of("10.0.0.2")).all()).isEqualTo(5);
    assertThat(HostRules.count(nft, List.of("10.0.0.2")).all()).isEqualTo(5);
  }

  @Test
  void aOneWayCutLetsAcknowledgementsPass() {
    cut(0, new Link("n1", "n2"));
    assertThat(PacketRules.of(cuts.of("n1"))).isEmpty();
    assertThat(PacketRules.of(cuts.of("n2")))
        .hasSize(4)
        .doesNotContain("-s 10.0.0.1 -j DROP")
        .anyMatch(rule -> rule.contains("PSH PSH"))
        .anyMatch(rule -> rule.contains("--length 81:"));
  }

  @Test
  void twoOneWayCutsOfDifferentFaultsMakeUpAWholeOneUntilOneIsHealed() {
    cut(0, new Link("n1", "n2"));
    cut(1, new Link("n2", "n1"));
    assertThat(PacketRules.of(cuts.of("n2")))
        .containsExactly("-s 10.0.0.1 -p tcp --dport 61000:61199 -j DROP", "-s 10.0.0.1 -j DROP");
    cuts.heal(1);
    assertThat(PacketRules.of(cuts.of("n1"))).isEmpty();
    assertThat(PacketRules.of(cuts.of("n2"))).hasSize(4);
  }

  @Test
  void theChainIsHookedInOnceAndFilledAnewEachTime() {
    assertThat(PacketRules.text(List.of("-s 10.0.0.2 -j DROP"), true))
        .isEqualTo(
            """
            *filter
            :ASSAY - [0:0]
            -I INPUT -j ASSAY
            -A ASSAY -s 10.0.0.2 -j DROP
            COMMIT
            """);
    assertThat(PacketRules.text(List.of(), false)).doesNotContain("INPUT").contains(":ASSAY");
  }

  @Test
  void countsStoppedPacketsBySenderAndProbesApart() {
    String listing =
        """
        Chain ASSAY (1 references)
            pkts      bytes target     prot opt in     out     source               destination
              17     1020 DROP       all  --  *      *       198.18.0.12          0.0.0.0/0
               3      156 REJECT     tcp  --  *      *       198.18.0.13          0.0.0.0/0
               2 120 DROP tcp -- * * 198.18.0.12 0.0.0.0/0 tcp dpts:61000:61199
               5      300 DROP       all  --  *      *       198.18.0.14          0.0.0.0/0
               9      540 ACCEPT     all  --  *      *       0.0.0.0/0            0.0.0.0/0
        """;
    assertThat(PacketRules.count(listing, List.of("198.18.0.12", "198.18.0.13")))
        .isEqualTo(new NetworkStack.Stopped(22, 20));
  }
}
