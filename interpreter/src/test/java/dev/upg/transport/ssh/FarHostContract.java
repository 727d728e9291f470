package dev.upg.transport.ssh;

import dev.upg.Thorough;
import dev.upg.transport.host.Host;
import org.junit.jupiter.api.Nested;

/** The contracts over SSH. They share one server, and some cut its connections, so none of them may run concurrently. */
abstract class FarHostContract {
  /** This machine, by way of the server. */
  abstract Host host();

  /** Breaks the server's connections, without ending what was started over them. */
  abstract void cut();

  @Nested
  class Commands extends HostContract {
    @Override
    Host host() {
      return FarHostContract.this.host();
    }
  }

  @Nested
  class OpenPrograms extends ReplContract {
    @Override
    Host host() {
      return FarHostContract.this.host();
    }
  }

  /** Both are held apart, too. */
  @Thorough
  @Nested
  class CommandsAsJobs extends HostContract {
    @Override
    Host host() {
      return new AsJobs(FarHostContract.this.host());
    }
  }

  @Nested
  class Jobs extends SshJobContract {
    @Override
    Host host() {
      return FarHostContract.this.host();
    }

    @Override
    void cut() {
      FarHostContract.this.cut();
    }
  }
}
