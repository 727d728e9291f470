package dev.upg.run.session;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.upg.run.bind.Bound;
import dev.upg.run.journal.Sources;
import dev.upg.run.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A plan in a file, by which a run does what was planned or nothing. The components' names are the file's keys.
 *
 * @param facts the command line; no secrets
 * @param identity of playbook, library, inventory and parameters
 * @param sources the user's files, to say which line was changed
 * @param outline of the plan
 */
public record PlanFile(Map<String, String> facts, Map<String, String> identity, Map<String, String> sources,
    List<String> outline) {
  public static final String SUFFIX = ".upgplan";

  private static final int FORMAT = 1;
  private static final int SHOWN = 6;
  private static final String DAMAGED = "the plan is damaged. Run `upg plan` again";
  private static final ObjectMapper MAPPER = JsonMapper.builder()
      .changeDefaultNullHandling(any -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL)).build();

  public static PlanFile of(Map<String, String> facts, Bound bound, Plan plan) {
    var sources = RunIdentity.files(bound);
    sources.keySet().removeIf(RunIdentity::isOfLibrary);
    return new PlanFile(facts, RunIdentity.of(bound), sources, plan.outline());
  }

  public void write(Path file) throws IOException {
    var json = MAPPER.createObjectNode().put("format", FORMAT).put("upg", ThisProcess.upg());
    json.setAll(MAPPER.<ObjectNode>valueToTree(this));
    Files.writeString(file, MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(json) + "\n");
  }

  /** @throws IOException when it can't be read, or isn't a plan; the message is for the user */
  public static PlanFile read(Path file) throws IOException {
    JsonNode json;
    try (var in = Files.newBufferedReader(file)) {
      json = MAPPER.readTree(in);
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw new IOException("not a saved plan (invalid JSON)", e);
    }
    if (json.path("format").asInt(0) != FORMAT) {
      throw new IOException(json.path("format").isInt()
          ? "unsupported plan format " + json.path("format") + " (supported: " + FORMAT + ")"
          : "not a saved plan");
    }
    try {
      var plan = MAPPER.treeToValue(json, PlanFile.class);
      if (plan.facts.containsKey("playbook")) {
        return plan;
      }
    } catch (JacksonException e) {
      throw new IOException(DAMAGED, e);
    }
    throw new IOException(DAMAGED);
  }

  /** A line for each thing that isn't as it was planned; empty when all is. */
  List<String> differences(Bound bound, Plan now) {
    var found = new ArrayList<>(RunIdentity.differences(identity, new Sources(sources), bound));
    if (found.isEmpty()) {
      var lines = now.outline();
      int same = Arrays.mismatch(outline.toArray(), lines.toArray());
      if (same >= 0) {
        var planned = from(outline, same, now);
        var current = from(lines, same, now);
        found.add("planned: " + planned);
        found.add("now:     " + current + (current.equals(planned) ? " (with other details)" : ""));
      }
    }
    return found.subList(0, Math.min(found.size(), SHOWN));
  }

  private static String from(List<String> lines, int index, Plan plan) {
    return index < lines.size() ? plan.describe(lines.get(index)) : "(end of plan)";
  }
}
