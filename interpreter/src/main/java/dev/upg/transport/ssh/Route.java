package dev.upg.transport.ssh;

import dev.upg.transport.host.HostAddress;
import dev.upg.transport.host.HostFailure;
import dev.upg.transport.host.JumpHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The way to a host: the hosts to jump over, then the host itself.
 *
 * @param hops never empty
 */
record Route(List<HostSettings> hops) {
  Route {
    hops = List.copyOf(hops);
  }

  /** @throws HostFailure.CannotRun when the OpenSSH configuration can't be followed, or leads in a circle */
  static Route to(HostAddress address, SshOptions options) throws HostFailure.CannotRun {
    var hops = new ArrayList<HostSettings>();
    var next = Optional.of(address);
    while (next.isPresent()) {
      if (hops.size() > JumpHosts.LONGEST) {
        throw JumpHosts.loop(address.host());
      }
      var settings = SettingsReader.of(next.get(), options);
      hops.addFirst(settings);
      var jumps = new ArrayList<HostAddress>();
      for (var jump : settings.jumps()) {
        if (!isItself(jump, settings, options)) {
          jumps.add(jump);
        }
      }
      // Of a chain, only the first host is reached by its own ProxyJump; each other one through the one before it.
      for (int i = jumps.size() - 1; i > 0; i--) {
        hops.addFirst(SettingsReader.of(jumps.get(i), options));
      }
      next = jumps.stream().findFirst();
    }
    for (var hop : hops) {
      var authority = KnownHosts.read(hop.name(), hop.knownHostsFiles()).onlyAuthority(hop.keyName(),
          hop.keyPort());
      if (authority.isPresent()) {
        throw new HostFailure.NeedsOpenSsh(hop.name(), authority.get().place(), "`@cert-authority`");
      }
    }
    return new Route(hops);
  }

  /** As where {@code ProxyJump} stands under {@code Host *}. */
  private static boolean isItself(HostAddress jump, HostSettings settings, SshOptions options)
      throws HostFailure.CannotRun {
    if (!jump.host().equalsIgnoreCase(settings.name())) {
      return false;
    }
    var its = SettingsReader.of(jump, options);
    return its.hostName().equals(settings.hostName()) && its.port() == settings.port();
  }

  HostSettings target() {
    return hops.getLast();
  }

  /** The way to the last host to jump over. */
  Optional<Route> through() {
    return hops.size() == 1 ? Optional.empty() : Optional.of(new Route(hops.subList(0, hops.size() - 1)));
  }
}
