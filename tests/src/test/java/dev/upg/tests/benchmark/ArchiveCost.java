package dev.upg.tests.benchmark;

import dev.upg.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The CPU time that a large archive adds to a plan, to a run and to an upload on this machine, compared with {@code tar tzf} and {@code scp}. */
final class ArchiveCost {
  private static final int RUNS = 3;
  private static final int HOSTS = 3;
  private static final int FILE_BYTES = 35_000;
  private static final int FILES_IN_A_MEGABYTE = 30;
  /** So many different bytes compress by a twentieth, like jars. {@code tar tzf} is faster on those than on programs. */
  private static final int ALPHABET = 192;

  private static final String PLAYBOOK = """
      playbook "Archive"
      use package
      use report
      param archive: path
      param upload: bool
      inventory { group toy { nodes 1..; home: path } }
      report.require_none(package.check_archive(archive), "Nothing was sent")
      require (package.contents(archive) ?? []).any(file -> file.ends_with(".jar"))
      foreach node in toy {
        require package.damage(archive) == ""
        require not package.is_in_place(node, archive, node.home)
        if upload and node.name == "toy-1" { package.upload(node, archive, to: "${node.home}/package") }
      }
      """;

  private ArchiveCost() {}

  /** The arguments are the launcher, and the archives' sizes in MB with commas between. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (!Sshd.isInstalled()) {
      System.out.println("OpenSSH's server isn't installed: nothing is measured");
      return;
    }
    var folder = Files.createTempDirectory("archive");
    try (var rack = new ToyRack(folder, HOSTS, Duration.ZERO)) {
      rack.reset();
      Files.writeString(folder.resolve("archive.upg"), PLAYBOOK);
      System.out.printf(
          "%nadded CPU seconds with %d hosts, medians of %d%n   MB  tar tzf  plan   run  upload, sshj  openssh   scp   elapsed: sshj  scp%n",
          HOSTS, RUNS);
      var small = measure(folder, arguments[0], 0);
      for (var megabytes : arguments[1].split(",", -1)) {
        var large = measure(folder, arguments[0], Integer.parseInt(megabytes));
        System.out.printf("%5d %8.2f %5.2f %5.2f %13.2f %8.2f %5.2f %15.2f %4.2f%n", large.bytes / 1_000_000, large.tar,
            large.plan - small.plan,
            large.run - small.run, large.sshj - small.sshj, large.openssh - small.openssh,
            large.scp.cpu() - small.scp.cpu(), large.elapsed - small.elapsed,
            large.scp.seconds() - small.scp.seconds());
      }
    } finally {
      new ProcessBuilder("rm", "-rf", folder.toString()).inheritIO().start().waitFor();
    }
  }

  /** {@code sshj} and {@code openssh} are for one upload with that transport, beyond a run without it. {@code elapsed} is the same for sshj on the clock. */
  private record Seconds(long bytes, double tar, double plan, double run, double sshj, double openssh, double elapsed,
      Watched scp) {}

  private static Seconds measure(Path folder, String launcher, int megabytes) throws IOException, InterruptedException {
    var lib = Files.createDirectories(folder.resolve("server-" + megabytes + "/lib"));
    var random = new Random(megabytes);
    var bytes = new byte[FILE_BYTES];
    for (int file = 0; file <= megabytes * FILES_IN_A_MEGABYTE; file++) {
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = (byte) random.nextInt(ALPHABET);
      }
      Files.write(lib.resolve(file + ".jar"), bytes);
    }
    Watched.run(folder, List.of("tar", "-czf", "server.tar.gz", "--remove-files", "server-" + megabytes));
    var without = runs(folder, upg(launcher, "run", "sshj", false));
    var with = runs(folder, upg(launcher, "run", "sshj", true));
    double run = Watched.median(without, Watched::cpu);
    // An upload ends with `sync` too.
    var scp = Watched.run(folder,
        List.of("sh", "-c", "scp -O -q -F config server.tar.gz toy-1:copy && ssh -F config toy-1 sync copy"));
    return new Seconds(Files.size(folder.resolve("server.tar.gz")), cpu(folder, List.of("tar", "tzf", "server.tar.gz")),
        cpu(folder, upg(launcher, "plan", "sshj", true)), run,
        Watched.median(with, Watched::cpu) - run,
        Watched.run(folder, upg(launcher, "run", "openssh", true)).cpu() - run,
        Watched.median(with, Watched::seconds) - Watched.median(without, Watched::seconds), scp);
  }

  private static List<String> upg(String launcher, String command, String transport, boolean upload) {
    return List.of(launcher, command, "archive.upg", "-i", "hosts.ini", "--ssh-config", "config", "--transport",
        transport, "--set",
        "archive=server.tar.gz", "--set", "upload=" + upload);
  }

  private static double cpu(Path folder, List<String> command) throws IOException, InterruptedException {
    return Watched.median(runs(folder, command), Watched::cpu);
  }

  private static List<Watched> runs(Path folder, List<String> command) throws IOException, InterruptedException {
    var runs = new ArrayList<Watched>();
    for (int i = 0; i < RUNS; i++) {
      runs.add(Watched.run(folder, command));
    }
    return runs;
  }
}
