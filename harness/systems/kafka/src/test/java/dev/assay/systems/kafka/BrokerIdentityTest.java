package dev.assay.systems.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerIdentityTest {
  private static List<BrokerAddress> addresses(String list) {
    return Stream.of(list.split(" +", -1)).map(BrokerAddress::parse).toList();
  }

  /** Brokers are numbered from 1. No connection is made. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one host       | localhost:1 localhost:2 | localhost:1 localhost:2 localhost:3 | [1]
          other spelling | 127.0.0.1:2 127.0.0.1:1 | localhost:1 localhost:2             | [2]
          IPv6 spelling  | [::1]:2                 | [0::1]:1 [0::1]:2                   | [2]
          this machine   | localhost:2 localhost:1 | 127.0.1.1:1 127.0.1.1:2             | [2]
          forwarded port | 192.0.2.2:7 192.0.2.1:7 | 192.0.2.1:1 192.0.2.2:1             | [2]
          down, by port  | localhost:1 localhost:2 | localhost:2                         | []
          down, by host  | 127.0.0.1:1 127.0.0.2:1 | 127.0.0.2:1                         | []
          another host   | 192.0.2.1:1             | 192.0.2.2:1                         | []
          ambiguous      | localhost:7             | localhost:1 localhost:2             | [1, 2]
          """)
  void theFirstEndpointIsTheBrokerThatOnlyItMatchesBest(
      String situation, String endpoints, String advertised, String ids) throws IOException {
    Map<Integer, BrokerAddress> brokers = new TreeMap<>();
    addresses(advertised).forEach(address -> brokers.put(brokers.size() + 1, address));
    List<BrokerAddress> all = addresses(endpoints);

    assertThat(new BrokerIdentity.Endpoint(all.getFirst(), all).candidates(brokers))
        .as(situation)
        .hasToString(ids);
  }
}
