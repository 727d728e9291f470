package dev.upg.clusters.openmldb.http;

import static dev.upg.clusters.openmldb.SampleCluster.sample;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.upg.clusters.openmldb.SampleCluster;
import dev.upg.clusters.openmldb.model.OpStatus;
import dev.upg.clusters.openmldb.model.OpType;
import dev.upg.clusters.pegasus.HandClock;
import dev.upg.run.clock.Clock;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What the ports answer against the samples, byte by byte. */
class SampleRepliesTest {
  private final SampleCluster cluster = new SampleCluster();

  private Reply ask(String component, Call call) {
    Clock clock = new HandClock(cluster.model().now());
    return Pages
        .of(cluster.model().server(component), new Cluster(cluster.model(), clock, SampleCluster.SITE.zone()))
        .answer(call);
  }

  @Test
  void aFencedTabletStillTruncates() {
    var partition = "{\"tid\":7,\"pid\":1}";
    ask("tablet-2", post("/TabletServer/SetMode", "{\"follower\":true}"));
    ask("tablet-2", post("/TabletServer/TruncateTable", partition));
    var status = ask("tablet-2", post("/TabletServer/GetTableStatus", partition)).body();
    assertTrue(status.contains("\"record_cnt\":0,") && status.contains("\"offset\":49988,"), status);
  }

  private static Call post(String path, String body) {
    return new Call("POST", path, "", true, "application/json", "curl/8", body);
  }

  private void answers(String sample, String component, String path, String body) {
    assertEquals(sample("http." + sample), ask(component, post(path, body)).body());
  }

  @Test
  void aNameserver() {
    answers("ns.not-leader.json", "nameserver-2", "/NameServer/ShowTablet", "{}");
    answers("ns.ConfGet.json", "nameserver-1", "/NameServer/ConfGet", "");
    answers("ns.ChangeLeader.refused-auto_failover.json", "nameserver-1", "/NameServer/ChangeLeader",
        "{\"name\":\"trans\",\"pid\":1,\"candidate_leader\":\"auto\",\"db\":\"demo_db\"}");
    answers("ns.ShowTable.empty.json", "nameserver-1", "/NameServer/ShowTable", "{\"db\":\"none\"}");
    answers("ns.ShowTable.user_single.json", "nameserver-1", "/NameServer/ShowTable",
        "{\"db\":\"demo_db\",\"name\":\"user_single\"}");
    answers("ns.ConfSet.ok.json", "nameserver-1", "/NameServer/ConfSet",
        "{\"conf\":{\"key\":\"auto_failover\",\"value\":\"false\"}}");
    cluster.pass(1);
    answers("ns.ShowTablet.json", "nameserver-1", "/NameServer/ShowTablet", "{}");
  }

  /** All objects of an answer by where they are, each with its fields in their order. */
  private static void shapes(JsonNode node, String path, Set<String> found) {
    if (node.isObject()) {
      found.add(path + node.properties().stream().map(Map.Entry::getKey).toList());
      node.properties().forEach(field -> shapes(field.getValue(), path + "." + field.getKey(), found));
    }
    node.forEach(one -> {
      if (node.isArray()) {
        shapes(one, path, found);
      }
    });
  }

  private static Set<String> shapes(String body) {
    var found = new TreeSet<String>();
    shapes(new ObjectMapper().readTree(body), "", found);
    return found;
  }

  private void hasFieldsOf(Set<String> real, String component, String path, String body) {
    var unknown = shapes(ask(component, post(path, body)).body());
    unknown.removeAll(real);
    assertEquals(Set.of(), unknown, "a real server never sent these");
  }

  @Test
  void fieldsThatWereNeverSetAreLeftOutAsByARealServer() throws Exception {
    var tables = shapes(sample("real.ns.ShowTable.healthy.json"));
    assertTrue(tables.stream().noneMatch(shape -> shape.contains("is_alive")));
    hasFieldsOf(tables, "nameserver-1", "/NameServer/ShowTable", "{\"db\":\"demo_db\",\"name\":\"trans\"}");
    hasFieldsOf(shapes(sample("real.tablet.GetTableStatus.healthy.json")), "tablet-1", "/TabletServer/GetTableStatus",
        "{\"tid\":7}");
    cluster.preUpgrade();
    tables.addAll(shapes(sample("real.ns.ShowTable.recovering.json")));
    hasFieldsOf(tables, "nameserver-1", "/NameServer/ShowTable", "{\"db\":\"demo_db\",\"name\":\"trans\"}");
    hasFieldsOf(shapes(sample("real.ns.ShowOPStatus.with-failed.json")), "nameserver-1", "/NameServer/ShowOPStatus",
        "{}");
    assertEquals(sample("real.ns.ConfGet.not-leader.json"),
        ask("nameserver-2", post("/NameServer/ConfGet", "{}")).body());
  }

  /** Each with a line of what is asked and one of the answer. */
  @Test
  void refusesLikeARealServer() {
    var lines = sample("real.ns.refusals.txt").lines().toList();
    for (int i = 0; i < lines.size(); i += 2) {
      var words = lines.get(i).split(" ", 2);
      assertEquals(lines.get(i + 1), ask("nameserver-1", post(words[0], words[1])).body(), lines.get(i));
    }
  }

  @Test
  void anOfflineTablet() {
    cluster.stopTablet("2025-03-10T10:00:20").pass(40);
    answers("ns.ShowTablet.one-offline.json", "nameserver-1", "/NameServer/ShowTablet", "{}");
    assertEquals(Reply.CUT, ask("tablet-2", post("/TabletServer/GetTableStatus", "{}")));
  }

  @Test
  void operations() {
    var fresh = new SampleCluster();
    fresh.model().ops().forEach(op -> fresh.model().calls().deleteOps("done"));
    fresh.remember(4, OpType.DEPLOY, "trans", 0, OpStatus.DONE, "2025-02-26T11:53:20", 4);
    fresh.remember(11, OpType.CHANGE_LEADER, "trans", 1, OpStatus.DONE, "2025-03-10T10:00:19", 2);
    fresh.remember(52, OpType.READD, "trans", 0, OpStatus.FAILED, "2025-03-10T10:04:29", 31);
    var reply = Pages.of(fresh.model().server("nameserver-1"),
        new Cluster(fresh.model(), new HandClock(fresh.model().now()), SampleCluster.SITE.zone()))
        .answer(post("/NameServer/ShowOPStatus", "{}"));
    assertEquals(sample("http.ns.ShowOPStatus.json"), reply.body());
  }

  @Test
  void aTablet() {
    assertTrue(ask("tablet-2", post("/TabletServer/GetTableStatus", "{\"tid\":7}")).body()
        .startsWith(sample("http.tablet.GetTableStatus.json").split(",\\{\"tid\":8")[0]));
    cluster.stopTablet("2025-03-10T10:00:20");
    cluster.start("tablet-2");
    answers("tablet.GetTableStatus.empty.json", "tablet-2", "/TabletServer/GetTableStatus", "{}");
  }

  @Test
  void anApiserver() {
    assertEquals(sample("http.apiserver.dbs.json"),
        ask("apiserver-1", new Call("GET", "/dbs", "", false, "", "", "")).body());
    answers("apiserver.error.json", "apiserver-1", "/dbs/demo_db", "{\"mode\":\"foo\",\"sql\":\"show components\"}");
    answers("apiserver.refresh.json", "apiserver-1", "/refresh", "");
    answers("apiserver.sql.show_components.json", "apiserver-1", "/dbs/demo_db",
        "{\"mode\":\"online\",\"sql\":\"show components\"}");
  }

  @Test
  void aTaskmanager() {
    cluster.model().foundSpark("taskmanager-1", SampleCluster.BUILD.toString());
    var service = "/openmldb.taskmanager.TaskManagerServer/";
    answers("taskmanager.GetVersion.json", "taskmanager-1", service + "GetVersion", "{}");
    cluster.model().runJob(SampleCluster.at("2025-02-26T10:01:30"), SampleCluster.at("2025-02-26T10:01:42"));
    answers("taskmanager.ShowJobs.json", "taskmanager-1", service + "ShowJobs", "{}");
    assertEquals("{\n  \"code\": 0\n}",
        ask("taskmanager-1", post(service + "ShowJobs", "{\"unfinished\":true}")).body());
    assertEquals(Reply.CUT, ask("taskmanager-1", new Call("POST", service + "GetVersion", "", true, "", "", "")));
    assertEquals(Reply.SILENCE, ask("taskmanager-1", new Call("GET", "/version", "", true, "", "", "")));
    assertEquals(400, ask("taskmanager-1", post(service + "Foo", "{}")).status());
  }

  @Test
  void whatEveryServerTells() {
    answers("version.txt", "tablet-2", "/version", "");
    answers("health.txt", "tablet-2", "/health", "");
    assertTrue(ask("tablet-2", post("/status", "")).body()
        .startsWith(sample("http.status.tablet.txt").lines().findFirst().orElseThrow() + "\n"));
    assertTrue(ask("tablet-2", new Call("GET", "/status", "", true, "", "Java-http-client/25", "")).body()
        .startsWith("<!DOCTYPE html>"));
    assertEquals(Reply.CUT,
        ask("tablet-2", new Call("POST", "/TabletServer/GetTableStatus", "", false, "application/json", "", "{}")));
    assertEquals(404, ask("tablet-2", post("/TabletServer/Foo", "{}")).status());
  }
}
