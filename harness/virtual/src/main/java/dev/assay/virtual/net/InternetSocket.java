package dev.assay.virtual.net;

import dev.assay.virtual.linux.Errno;
import org.jspecify.annotations.Nullable;

/** A TCP or UDP socket, of either IP version. It may hold a port of its host. */
public abstract class InternetSocket extends SocketFile {
  /** What {@link #bind} has reserved. A connection may make {@link #local} more specific. */
  private @Nullable Address reserved;

  InternetSocket(NetHost host, int family, int type) {
    super(host, family, type);
  }

  /** Sets the peer. A TCP socket becomes writable when its attempt has ended. */
  public abstract void connect(Address to);

  abstract boolean receivesFrom(Address sender);

  abstract boolean maySharePortWith(InternetSocket other);

  final boolean bothHave(Option option, InternetSocket other) {
    return options.isOn(option) && other.options.isOn(option);
  }

  final boolean reuses() {
    return options.isOn(Option.SO_REUSEADDR) || options.isOn(Option.SO_REUSEPORT);
  }

  @Override
  public final boolean hasLevel(int level) {
    return super.hasLevel(level)
        || level == Option.Level.IP
        || level == (type == STREAM ? Option.Level.TCP : Option.Level.UDP)
        || (level == Option.Level.IPV6 && family == Address.INET6);
  }

  @Override
  public void set(Option option, byte[] value) {
    Errno.require(option != Option.IPV6_V6ONLY || local.port() == 0, Errno.EINVAL);
    super.set(option, value);
  }

  /** Whether a socket that is bound to {@code own} takes what is sent to another address. */
  final boolean covers(Address own, Address other) {
    return own.six() == other.six()
        ? own.ip() == 0 || own.ip() == other.ip()
        : own.six() && own.ip() == 0 && !options.isOn(Option.IPV6_V6ONLY);
  }

  @Override
  public final void bind(Address wanted) {
    Errno.require(local.port() == 0, Errno.EINVAL);
    Errno.require(wanted.six() || !options.isOn(Option.IPV6_V6ONLY), Errno.EINVAL);
    local = host.bind(this, wanted);
    reserved = local;
  }

  final void bindIfUnbound() {
    if (local.port() == 0) {
      bind(local);
    }
  }

  /** Undoes what {@link #source} has made of the local address. */
  final void restoreLocal() {
    local = reserved == null ? local : reserved;
  }

  final NetHost.Route route(Address to) {
    boolean possible =
        to.six()
            ? local.six()
            : !options.isOn(Option.IPV6_V6ONLY) && (!local.six() || local.ip() == 0);
    Errno.require(possible, Errno.ENETUNREACH);
    NetHost.Route route = host.route(to);
    Errno.require(!local.isLoopback() || route.host().equals(host), Errno.EINVAL);
    bindIfUnbound();
    return route;
  }

  /** The address that the receiver sees. */
  final Address source(NetHost.Route route) {
    return local.ip() == 0 ? route.source().withPort(local.port()) : local;
  }

  @Override
  protected void onClose() {
    if (reserved != null) {
      host.unbind(this, reserved);
    }
  }
}
