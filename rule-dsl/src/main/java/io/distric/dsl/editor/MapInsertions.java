package io.distric.dsl.editor;

import io.distric.dsl.read.yaml.EventReader;
import io.distric.dsl.read.yaml.JsonReader;
import io.distric.dsl.read.yaml.MalformedSource;
import io.distric.dsl.read.yaml.YamlReader;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Proposes where YAML or JSON can take an option, a clause or a comment. */
final class MapInsertions implements Insertions {

  private final String text;
  private final TextLines lines;
  private final int at;
  private final boolean isJson;

  /** The maps around the position, the innermost one first. */
  private final List<Fields> around = new ArrayList<>();

  /** A map, with the offsets of its keys, the ranges of its scalars, and the maps in it. */
  private record Fields(
      int start, List<Integer> keys, Map<String, TextRange> values, Map<String, Fields> children) {}

  MapInsertions(SourceText source, int at, boolean isJson) {
    this.text = source.text();
    this.lines = new TextLines(text);
    this.at = at;
    this.isJson = isJson;
    EventReader reader = isJson ? new JsonReader(source) : new YamlReader(source);
    try {
      readItems(reader);
    } catch (MalformedSource e) {
      around.clear();
    }
  }

  @Override
  public Stream<Edit> option(String option) {
    return around.stream()
        .limit(2)
        .flatMap(map -> Stream.of(added(map, option), set(map, "options", "{" + option + "}")));
  }

  @Override
  public Stream<Edit> emptyUndo() {
    return around.stream().limit(1).map(map -> added(map, "undo: {}"));
  }

  @Override
  public Stream<Edit> clause(String word, String value) {
    return around.stream().map(map -> set(map, word, value));
  }

  @Override
  public Stream<Edit> comment(String comment) {
    return isJson
        ? around.stream().map(map -> inserted(map, "\"//\": \"" + comment + "\""))
        : lines.enclosing(at).stream().map(line -> Edit.lineAbove(lines, line, "# " + comment));
  }

  /** Adds a member. If the map has its key, extends or replaces the value. */
  private Edit set(Fields map, String key, String value) {
    Fields child = map.children().get(key);
    TextRange old = map.values().get(key);
    if (child != null) {
      return added(child, Insertions.members(value).orElse(value));
    }
    return old == null ? added(map, key + ": " + value) : new Edit(old, value);
  }

  private Edit added(Fields map, String member) {
    return inserted(map, isJson ? member.replaceAll("(\\w+): ", "\"$1\": ") : member);
  }

  private Edit inserted(Fields map, String member) {
    if (map.keys().isEmpty()) {
      return Edit.insert(map.start() + 1, member);
    }
    // The first key is usually the id.
    int next = map.keys().get(Math.min(1, map.keys().size() - 1));
    String separated = text.charAt(map.start()) == '{' ? member + "," : member;
    return separated.equals(member) || lines.line(map.start()) < lines.line(next)
        ? Edit.lineAbove(lines, next, separated)
        : Edit.insert(next, separated + " ");
  }

  private void readItems(EventReader reader) throws MalformedSource {
    while (true) {
      switch (reader.next()) {
        case FIELDS -> readFields(reader);
        case ITEMS -> readItems(reader);
        case SCALAR -> {}
        case END_FIELDS, END_ITEMS, END -> {
          return;
        }
      }
    }
  }

  private Fields readFields(EventReader reader) throws MalformedSource {
    int start = lines.place(reader.span()).start();
    EventReader.Event event = reader.next();
    Fields map = new Fields(start, new ArrayList<>(), new HashMap<>(), new HashMap<>());
    for (; event == EventReader.Event.SCALAR; event = reader.next()) {
      String key = reader.text();
      map.keys().add(lines.place(reader.span()).start());
      switch (reader.next()) {
        case FIELDS -> map.children().put(key, readFields(reader));
        case ITEMS -> readItems(reader);
        default -> map.values().put(key, lines.place(reader.span()));
      }
    }
    if (start <= at && at < lines.place(reader.span()).end()) {
      around.add(map);
    }
    return map;
  }
}
