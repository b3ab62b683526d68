package io.distric.config;

import io.distric.dsl.read.yaml.TabScanner;
import io.distric.dsl.source.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.parser.ParserImpl;

/** Reads a YAML configuration file, which consists of sections with keys. */
final class ConfigFile {

  private final Path file;
  private final String name;
  private final ConfigSettings settings;

  ConfigFile(Path file, ConfigSettings settings) {
    this.file = file;
    this.name = Optional.ofNullable(file.getFileName()).orElse(file).toString();
    this.settings = settings;
  }

  void read() {
    settings.addPrivate(file.toString());
    try {
      // An unfilled template such as {{ port }} has such a key, and its fault needs the line.
      LoadSettings load = LoadSettings.builder().setAllowNonScalarKeys(true).setLabel(name).build();
      Optional<Node> root =
          new Composer(load, new ParserImpl(load, TabScanner.of(load, text()))).getSingleNode();
      root.ifPresent(this::sections);
    } catch (IOException e) {
      settings.fault(file.toString(), UnreadableFile.reason(e), name);
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
      settings.fault(file.toString(), "is not YAML: " + e.getProblem(), name + ":" + line);
    } catch (YamlEngineException e) {
      settings.fault(file.toString(), "is not YAML: " + e.getMessage(), name);
    }
  }

  private String text() throws IOException {
    return TextFiles.decode(Files.readAllBytes(file), name);
  }

  private void sections(Node root) {
    if (!(root instanceof MappingNode sections)) {
      if (!(root instanceof ScalarNode scalar && scalar.getValue().isEmpty())) {
        settings.fault(file.toString(), "must contain sections, such as http:", place(root));
      }
      return;
    }
    Set<String> seen = new HashSet<>();
    for (NodeTuple section : sections.getValue()) {
      String key = text(section.getKeyNode());
      if (!seen.add(key)) {
        settings.fault(key, "the file contains this section twice", place(section.getKeyNode()));
      }
      keys(key, section.getValueNode());
    }
  }

  private void keys(String section, Node node) {
    if (node instanceof ScalarNode scalar && isNull(scalar)) {
      return;
    }
    if (!(node instanceof MappingNode keys)) {
      settings.fault(section, "must be a section with keys below it", place(node));
      return;
    }
    Set<String> seen = new HashSet<>();
    for (NodeTuple tuple : keys.getValue()) {
      String dotted = section + "." + text(tuple.getKeyNode());
      String place = place(tuple.getKeyNode());
      if (!seen.add(dotted)) {
        settings.fault(dotted, "the file contains this key twice", place);
      } else if (tuple.getValueNode() instanceof ScalarNode value) {
        String text = isNull(value) ? "" : value.getValue();
        settings.set(dotted, text, new Origin(Origin.Kind.FILE, place));
      } else {
        settings.fault(dotted, "must be a single value", place);
      }
    }
  }

  private static boolean isNull(ScalarNode scalar) {
    return scalar.isPlain() && Set.of("", "~", "null").contains(scalar.getValue());
  }

  private static String text(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : node.toString();
  }

  private String place(Node node) {
    return name + ":" + node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }
}
