package dev.assay.server.runtime;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The settings by key; a later setting replaces an earlier one. */
final class Settings {
  /** The prefix of one key per provider class; their values are merged. */
  static final String PROVIDER = "authProvider";

  private final Map<String, Setting> byKey = new TreeMap<>();

  Settings(List<Setting> settings) {
    for (Setting setting : settings) {
      if (setting.key().startsWith(PROVIDER)) {
        String others = text(PROVIDER).map(other -> other + ",").orElse("");
        byKey.put(PROVIDER, new Setting(setting.origin(), PROVIDER, others + setting.value()));
      } else {
        byKey.put(setting.key(), setting);
      }
    }
  }

  Optional<Setting> find(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  /** The value of a key; {@code key=} counts as unset. */
  Optional<String> text(String key) {
    return find(key).map(Setting::value).filter(value -> !value.isEmpty());
  }

  /** Like {@link #text}; throws {@link StartFailure} if the parser rejects it. */
  <T> Optional<T> parsed(String key, Function<String, T> parser) {
    return find(key).filter(_ -> has(key)).map(setting -> setting.parsed(parser));
  }

  boolean has(String key) {
    return text(key).isPresent();
  }

  /** Throws {@link StartFailure} unless the value is a number in the range. */
  int number(String key, int otherwise, int least, int most) {
    return find(key).map(setting -> setting.number(least, most)).orElse(otherwise);
  }

  /** A number for which 0 or -1 means the default, as ZooKeeper's users write it. */
  int numberOrDefault(String key, int otherwise, int least, int most) {
    int number = number(key, otherwise, -1, most);
    return number <= 0 ? otherwise : Math.max(least, number);
  }

  boolean flag(String key, boolean otherwise) {
    return find(key).map(Setting::flag).orElse(otherwise);
  }

  /** A host, without the brackets of an IPv6 address. */
  Optional<String> host(String key) {
    return text(key).map(Address::host);
  }

  /** An address whose port and host have keys of their own; empty without the port. */
  Optional<Address> address(String host, String port) {
    return find(port)
        .map(setting -> setting.number(0, Address.MAX_PORT))
        .map(number -> new Address(host(host).orElse(Address.LOOPBACK), number));
  }
}
