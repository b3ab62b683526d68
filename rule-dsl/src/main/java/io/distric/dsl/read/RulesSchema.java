package io.distric.dsl.read;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Collectors;

/** The JSON Schema (2020-12) of rule files in YAML and JSON, for editors. */
public final class RulesSchema {

  /** Files refer to it as {@code # yaml-language-server: $schema=rules.schema.json}. */
  public static final String FILE = "rules.schema.json";

  private RulesSchema() {}

  /** The schema, with the help texts of {@link Clause} as descriptions. */
  public static String text() {
    String path = "/io/distric/dsl/" + FILE;
    try (InputStream in = RulesSchema.class.getResourceAsStream(path)) {
      byte[] bytes = Objects.requireNonNull(in, () -> "the jar lacks " + path).readAllBytes();
      String text = new String(bytes, StandardCharsets.UTF_8);
      for (Clause clause : Clause.values()) {
        text = text.replace("${" + clause + "}", clause.help());
      }
      for (Configured.Kind kind : Configured.Kind.values()) {
        text = text.replace("\"${" + kind + "_SETTINGS}\": {}", settings(kind));
      }
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String settings(Configured.Kind kind) {
    return SettingWord.of(kind).stream()
        .map(RulesSchema::property)
        .collect(Collectors.joining(",\n        "));
  }

  private static String property(SettingWord setting) {
    String definition =
        switch (setting.form()) {
          case EXPRESSION -> "setting";
          case VALUE -> "value";
          case LABELLED -> "labelled";
        };
    return "\"%s\": {\"description\": %s, \"$ref\": \"#/$defs/%s\"}"
        .formatted(setting.word(), Json.text(new Value.Text(setting.help())), definition);
  }
}
