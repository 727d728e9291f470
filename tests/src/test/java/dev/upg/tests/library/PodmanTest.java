package dev.upg.tests.library;

import static dev.upg.tests.library.KafkaStandIns.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.upg.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Module {@code service} with real podman and Compose, in a storage of their own. The images are made here, and the server is a shell script. */
@Thorough
class PodmanTest {
  private static final String PLAYBOOK = """
      playbook "podman"
      use service
      inventory { group host { nodes 1..; home: path } }
      let server = service.Service(node: host[0], name: "kv", home: host[0].home, programs: [], container: "kv", disposable: "/cache")
      let release = service.Release(version: version("2"), image: "localhost/kv:2")
      %s
      """;
  private static final String FINDINGS = "say service.findings([server], release).join(\"; \")\n";
  private static final String UPGRADE = FINDINGS + """
      say "due: ${server.is_due(release, version("2"))}"
      server.stage(release)
      server.stop()
      server.install(release)
      server.install(release)
      server.start()
      say "due: ${server.is_due(release, version("2"))}"
      """;

  @TempDir
  private Path home;
  private StandInPrograms node;

  @BeforeEach
  void images() throws Exception {
    assumeTrue(
        System.getProperty("user.name").equals("root")
            && Stream.of("podman", "docker-compose").allMatch(name -> Files.exists(Path.of("/usr/bin", name)))
            && Files.exists(Path.of("/usr/sbin/runc")),
        "containers need root, and Debian's podman, runc and docker-compose");
    node = new StandInPrograms(home, PLAYBOOK);
    node.file("storage.conf", "[storage]\ndriver='vfs'\ngraphroot='%1$s/root'\nrunroot='%1$s/run'".formatted(home));
    node.file("containers.conf", """
        [containers]
        default_ulimits=['nofile=1024:1024', 'nproc=1024:1024']
        log_driver='k8s-file'
        netns='host'
        [engine]
        cgroup_manager='cgroupfs'
        events_logger='file'
        runtime='runc'
        tmp_dir='%s/tmp'""".formatted(home));
    node.program("podman",
        "CONTAINERS_STORAGE_CONF=$PWD/storage.conf CONTAINERS_CONF=$PWD/containers.conf exec /usr/bin/podman \"$@\"");
    node.program("docker", "exit 1");
    node.program("docker-compose", "DOCKER_HOST=unix://$PWD/socket exec "
        + System.getProperty("compose", "/usr/bin/docker-compose") + " \"$@\"");
    node.file("server", """
        trap 'exit 0' TERM
        if [ -e /data/broken ]; then echo "bad setting"; exit 1; fi
        echo ready
        while sleep 0.2; do :; done""");
    shell("""
        mkdir -p image/bin data
        cp /bin/sh /bin/sleep server image/bin
        ldd /bin/sh /bin/sleep | grep -o ' /[^ ]*\\|	/[^ ]*' | xargs cp -L --parents -t image
        for version in 1 2; do
          echo $version > image/version
          tar -C image -c . | podman import -q -c ENV=PATH=/bin - localhost/kv:$version
        done""");
  }

  @AfterEach
  void removeContainers() throws Exception {
    if (node != null) {
      shell("podman rm --all --force --time 0; [ ! -e service ] || kill \"$(cat service)\"");
    }
  }

  @Test
  void theRecordedCommandGivesTheSameContainerWithTheNewImage() throws Exception {
    shell(
        "podman run -dit --name=kv --restart always -e \"NOTE=it's\n two\" -v kv:/data -v /cache kv:1 sh /bin/server");
    shell("podman exec kv sh -c 'echo kept > /data/file'");
    assertEquals("\ndue: true\ndue: false", node.run(UPGRADE));
    assertEquals("2 kept it's\n two\nalways\nkv", shell("""
        podman exec kv sh -c 'read -r version < /version; read -r data < /data/file; echo "$version $data $NOTE"'
        podman inspect --format {{.HostConfig.RestartPolicy.Name}} kv
        podman ps --all --format {{.Names}}"""));
  }

  @Test
  void theNewImageIsTriedWhileTheOldOneRuns() throws Exception {
    shell("podman run -d --name kv kv:1 sh /bin/server");
    var trial = "server.require_trial(release, [], trial -> trial.check_start([\"sleep\", \"--version\"]))";
    assertEquals("", node.run(trial));
    shell("""
        printf '#!/bin/sh\\nexit 132\\n' > image/bin/sleep
        tar -C image -c . | podman import -q -c ENV=PATH=/bin - localhost/kv:2""");
    assertContains("sleep for 2 doesn't run: exit status 132", node.run(trial));
    assertEquals("kv", shell("podman ps --all --format {{.Names}}"));
  }

  @Test
  void whatCannotBeRecreatedIsRefusedWhileItRuns() throws Exception {
    assertRefused("--rm", "would delete it");
    assertRefused("-v /data", "would lose the anonymous volume /data");
    assertRefused("-e HOME", "it took variables from a shell");
    assertRefused("-v ./data:/data", "-v has the relative path ./data:/data");
    shell("podman rm -f -t 0 kv; podman run -d --name kv kv:1 sh -c 'sleep 600; sleep 1'");
    assertContains("ignores SIGTERM", node.run(FINDINGS));
    shell("echo A=1 > env; podman rm -f -t 0 kv; podman run -d --name kv --env-file \"$PWD/env\" kv:1 sh /bin/server");
    shell("echo A=2 > env");
    assertContains("now gives other Config.Env", node.run(UPGRADE));
    shell("podman exec kv sh -c 'echo > /cache; echo > /dump.db'");
    assertContains("would lose /dump.db. Move", node.run(FINDINGS));
  }

  @Test
  void aContainerThatRunsUnderTheNameOfTheTrialIsNotRemoved() throws Exception {
    shell("podman run -d --name kv kv:1 sh /bin/server; podman run -d --name kv-upg-trial kv:1 sh /bin/server");
    node.run("server.stage(release)");
    assertEquals("kv\nkv-upg-trial", shell("podman ps --format {{.Names}} | sort"));
  }

  @Test
  void aCrashLoopFailsTheStartWithItsOwnOutput() throws Exception {
    shell("podman run -d --name kv --restart on-failure:3 -v \"$PWD/data:/data\" kv:1 sh /bin/server");
    assertEquals("", node.run("wait until server.log_tail() == \"ready\" every 1ms timeout 1h; server.stop()"));
    node.file("data/broken", "");
    var failure = node.run("server.start(); wait until server.alive() and false every 1ms timeout 1h");
    assertContains("kv on host-1 exited after it was started", failure);
    assertContains("bad setting", failure);
    assertEquals(-1, failure.indexOf("ready"), failure);
  }

  @Test
  void composeRecreatesOnlyItsServiceAndKeepsItsAnonymousVolume() throws Exception {
    var compose = """
        version: "3"
        services:
          other:
            image: localhost/kv:1
            network_mode: host
          kv:
            image: "localhost/kv:%d" # pinned
            container_name: kv
            network_mode: host
            command: sh /bin/server
            env_file: [kv.env]
            volumes: [/data]""";
    node.file("kv.env", "PASSWORD='a$b'");
    node.file("compose.yml", compose.formatted(1));
    shell("""
        podman system service --time 0 "unix://$PWD/socket" > /dev/null 2>&1 & echo $! > service
        until [ -S socket ]; do sleep 0.1; done
        docker-compose -p test -f compose.yml up -d kv
        podman exec kv sh -c 'echo kept > /data/file'""");
    node.file("compose.yml", compose.formatted(1) + "\n    user: nobody");
    assertContains("have changed since it was created", node.run(FINDINGS));
    node.file("compose.yml", compose.formatted(1));
    node.file("kv.env", "PASSWORD=other");
    assertContains("have changed since it was created", node.run(FINDINGS));
    node.file("kv.env", "PASSWORD='a$b'");
    node.file("compose.yml", compose.formatted(1).replace("\"localhost/kv:1\"", "localhost/kv:${TAG:-1}"));
    assertContains("kv has no line `image: localhost/kv:1` of its own", node.run(FINDINGS));
    node.file("compose.yml", compose.formatted(1));
    assertEquals("\ndue: true\ndue: false", node.run(UPGRADE));
    assertEquals(compose.formatted(2) + "\n", Files.readString(home.resolve("compose.yml")));
    assertEquals("kept", shell("podman exec kv sh -c 'read -r data < /data/file; echo $data'"));
  }

  private void assertRefused(String options, String expected) throws Exception {
    shell("podman rm --ignore -f -t 0 kv; podman run -d --name kv " + options + " kv:1 sh /bin/server");
    assertContains(expected, node.run(FINDINGS));
  }

  private String shell(String script) throws IOException, InterruptedException {
    var errors = home.resolve("errors");
    var process = new ProcessBuilder("sh", "-ec", "PATH=$PWD:$PATH\n" + script).directory(home.toFile())
        .redirectError(errors.toFile()).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertEquals(0, process.waitFor(), script + "\n" + Files.readString(errors));
    return output;
  }
}
