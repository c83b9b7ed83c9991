package dev.assay.systems.kafka;

/** The host and port of an endpoint, or those that a broker advertises. */
record BrokerAddress(String host, int port) {
  /** Parses {@code host:port}, with brackets around an IPv6 address. */
  static BrokerAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    return new BrokerAddress(
        text.substring(0, colon).replaceAll("^\\[|]$", ""),
        Integer.parseInt(text.substring(colon + 1)));
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
