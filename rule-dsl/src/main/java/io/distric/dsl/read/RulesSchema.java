package io.distric.dsl.read;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JSON Schema (2020-12) of rule files in YAML and JSON, for editors. */
public final class RulesSchema {

  /** Files refer to it as {@code # yaml-language-server: $schema=rules.schema.json}. */
  public static final String FILE = "rules.schema.json";

  private RulesSchema() {}

  /**
   * The schema. Its sections, settings, options and their descriptions come from {@link
   * DeclarationKind}, {@link SettingWord}, {@link OptionWord} and {@link Clause}.
   */
  public static String text() {
    String path = "/io/distric/dsl/" + FILE;
    try (InputStream in = RulesSchema.class.getResourceAsStream(path)) {
      byte[] bytes = Objects.requireNonNull(in, () -> "the jar lacks " + path).readAllBytes();
      String text = new String(bytes, StandardCharsets.UTF_8);
      for (Clause clause : Clause.values()) {
        text = text.replace("${" + clause + "}", clause.help());
      }
      for (Configured.Kind kind : Configured.Kind.values()) {
        text =
            fill(text, kind + "_SETTINGS", SettingWord.of(kind).stream().map(RulesSchema::setting));
      }
      for (OptionWord.Place place : OptionWord.Place.values()) {
        text =
            fill(text, place + "_OPTIONS", OptionWord.of(place).stream().map(RulesSchema::option));
      }
      return fill(text, "SECTIONS", DeclarationKind.ALL.stream().map(RulesSchema::section));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the property <code>"${NAME}": {}</code> by others, with the same indentation. */
  private static String fill(String text, String name, Stream<String> properties) {
    List<String> lines = properties.toList();
    return Pattern.compile("( *)" + Pattern.quote("\"${" + name + "}\": {}"))
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) + String.join(",\n" + found.group(1), lines)));
  }

  private static String section(DeclarationKind kind) {
    String content =
        kind.isEntry()
            ? reference("values")
            : "\"type\": \"array\", \"items\": {" + reference(kind.word()) + "}";
    return property(kind.section(), kind.help(), content);
  }

  private static String option(OptionWord option) {
    String definition =
        switch (option.form()) {
          case VALUE, BOOLEAN_VALUE, DURATION_VALUE -> "value";
          case LABELS, INPUT -> "values";
          case DURATION -> "computedDuration";
          case CONDITION,
              ISOLATION,
              LIMITS,
              ON_RUNNING,
              SKIP_OR_FAIL,
              BATCH,
              BOOLEAN,
              STRICTNESS,
              SEPARATION,
              SECOND_START,
              COUNT,
              INSTANCES,
              PRIORITY,
              SHARE,
              NAMES,
              ROLES,
              FIELDS,
              RETRY,
              BACKOFF ->
              option.form().name().toLowerCase(Locale.ROOT);
        };
    // The readers take no expression for the duration of once.
    String form =
        switch (option) {
          case ONCE -> "duration";
          case FAIL_IF -> "failIf";
          default -> definition;
        };
    return property(option.word(), option.help(), reference(form));
  }

  private static String setting(SettingWord setting) {
    String definition =
        switch (setting.form()) {
          case EXPRESSION -> setting == SettingWord.FAIL_IF ? "failIf" : "setting";
          case VALUE -> "value";
          case LABELLED -> "labelled";
        };
    return property(setting.word(), setting.help(), reference(definition));
  }

  private static String property(String key, String help, String content) {
    return "\"%s\": {\"description\": %s, %s}"
        .formatted(key, Json.text(new Value.Text(help)), content);
  }

  private static String reference(String definition) {
    return "\"$ref\": \"#/$defs/" + definition + "\"";
  }
}
