package dev.upg.inventory;

import java.io.StringReader;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Composes YAML into nodes, within limits that make it safe to expand every alias. */
public final class YamlDocument {
  private record Extent(long values, int depth) {}

  private static final int MAX_NESTING = 60;
  private static final int MAX_REPEATED = 400_000;
  private static final String TOO_DEEP = "nested deeper than " + MAX_NESTING + " levels";

  private final IdentityHashMap<Node, Extent> extents = new IdentityHashMap<>();

  private final long maxValues;

  private YamlDocument(String text) {
    this.maxValues = (long) text.length() + MAX_REPEATED;
  }

  /**
   * The root; empty for an empty document. A node may still contain itself.
   *
   * @throws YAMLException of exactly this class, with a message for the user, if a limit is exceeded
   */
  public static Optional<Node> compose(String text) {
    var options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    options.setNestingDepthLimit(MAX_NESTING);
    try {
      var root = Optional.ofNullable(new Yaml(options).compose(new StringReader(text)));
      root.ifPresent(new YamlDocument(text)::measure);
      return root;
    } catch (YAMLException e) {
      throw String.valueOf(e.getMessage()).startsWith("Nesting Depth") ? new YAMLException(TOO_DEEP, e) : e;
    }
  }

  /** An anchor comes before its aliases, so each alias is measured by then. */
  private Extent measure(Node node) {
    var extent = new Extent(1, 0);
    var known = node instanceof ScalarNode ? extent : extents.putIfAbsent(node, extent);
    if (known != null) {
      return known;
    }
    for (var child : node instanceof MappingNode mapping
        ? mapping.getValue().stream().flatMap(entry -> Stream.of(entry.getKeyNode(), entry.getValueNode())).toList()
        : ((SequenceNode) node).getValue()) {
      var part = measure(child);
      extent = new Extent(extent.values + part.values, Math.max(extent.depth, part.depth + 1));
    }
    if (extent.depth > MAX_NESTING || extent.values > maxValues) {
      throw new YAMLException(
          extent.depth > MAX_NESTING ? TOO_DEEP : "aliases (`*name`) expand to more than " + MAX_REPEATED + " values");
    }
    extents.put(node, extent);
    return extent;
  }
}
