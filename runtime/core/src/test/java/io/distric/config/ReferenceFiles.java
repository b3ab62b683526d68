package io.distric.config;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the reference files of the configuration. Keys and defaults come from the configuration
 * records, and descriptions from their Javadoc.
 */
final class ReferenceFiles {

  private static final Pattern COMMENT =
      Pattern.compile("/\\*\\*((?:(?!\\*/).)*)\\*/\\s*public record (\\w+)", Pattern.DOTALL);
  private static final String ORIGINS =
      "file, environment variable, flag. `distric config show --effective --origin` shows the"
          + " current values";

  private final Map<String, String> abouts = new LinkedHashMap<>();
  private final Map<String, String> meanings = new LinkedHashMap<>();

  ReferenceFiles(Path root) throws IOException {
    Path sources = root.resolve("runtime/core/src/main/java/io/distric/config");
    for (RecordComponent section : ConfigKeys.sections()) {
      Class<?> type = section.getType();
      Class<?> outer = type.getEnclosingClass() == null ? type : type.getEnclosingClass();
      String source = Files.readString(sources.resolve(outer.getSimpleName() + ".java"));
      read(section.getName(), type.getSimpleName(), source);
    }
  }

  String meaning(ConfigKey key) {
    return meanings.getOrDefault(key.dotted(), "");
  }

  String yaml() {
    StringBuilder text = new StringBuilder("# Every configuration key with its default.\n");
    text.append("# Later sources override earlier ones: ").append(ORIGINS).append(".\n");
    text.append("# Durations: 250ms 30s 5m 2h 7d. Sizes: 64Ki 10Mi 1Gi.\n");
    text.append("# Memory: a size, or a percentage of the heap such as 25%.\n");
    String section = "";
    for (ConfigKey key : ConfigKeys.all()) {
      if (!key.section().equals(section)) {
        section = key.section();
        text.append("\n# ").append(abouts.get(section)).append('\n').append(section).append(":\n");
      }
      wrap(text, meaning(key));
      text.append("  ").append(key.name()).append(": ").append(scalar(key)).append('\n');
    }
    return text.toString();
  }

  String markdown() {
    StringBuilder text = new StringBuilder("# Configuration\n\n");
    text.append("Each key can be set in a YAML file, as an environment variable, or as a flag");
    text.append(" `--set section.key=value`.\nLater sources override earlier ones: ");
    text.append(ORIGINS)
        .append(".\nTo read a value from a file, append `_FILE` to the name of the");
    text.append(
        " variable and set it to the path of the file.\n"
            + "Unknown keys are rejected. The variables that Kubernetes sets for services, such as"
            + " `DISTRIC_SERVICE_HOST`, are ignored.\n");
    String section = "";
    for (ConfigKey key : ConfigKeys.all()) {
      if (!key.section().equals(section)) {
        section = key.section();
        text.append("\n## ").append(section).append("\n\n").append(abouts.get(section));
        text.append("\n\n| key | default | meaning |\n|---|---|---|\n");
      }
      String fallback = key.fallback().isEmpty() ? "" : "`" + key.fallback() + "`";
      text.append(
          "| `%s`<br>`%s` | %s | %s |%n"
              .formatted(key.dotted(), key.environmentName(), fallback, meaning(key)));
    }
    return text.toString();
  }

  String schema() {
    StringBuilder text = new StringBuilder("{\n");
    text.append("  \"$schema\": \"https://json-schema.org/draft/2020-12/schema\",\n");
    text.append("  \"title\": \"DistriC node configuration\",\n  \"type\": \"object\",\n");
    text.append("  \"additionalProperties\": false,\n  \"properties\": {");
    String section = "";
    for (ConfigKey key : ConfigKeys.all()) {
      if (key.section().equals(section)) {
        text.append(",\n");
      } else {
        text.append(section.isEmpty() ? "\n" : "\n      }\n    },\n");
        section = key.section();
        text.append(
            "    \"%s\": {\n      \"description\": \"%s\",\n"
                .formatted(section, escaped(abouts.get(section))));
        text.append("      \"type\": \"object\",\n      \"additionalProperties\": false,\n");
        text.append("      \"properties\": {\n");
      }
      text.append(
          "        \"%s\": {\"description\": \"%s\", %s}"
              .formatted(key.name(), escaped(meaning(key)), type(key)));
    }
    return text.append("\n      }\n    }\n  }\n}\n").toString();
  }

  private static String type(ConfigKey key) {
    Class<?> type = key.type();
    if (type == boolean.class || key.fallback().equals("true")) {
      return "\"type\": \"boolean\", \"default\": " + key.fallback();
    }
    if (type == int.class || type == long.class) {
      String sign = key.fallback().startsWith("-") ? "-?" : "";
      return type("[\"integer\", \"string\"]", sign + "[0-9]+(Ki|Mi|Gi)?", key);
    }
    if (type == double.class) {
      return type("[\"number\", \"string\"]", "[0-9]+([.][0-9]+)?%?", key);
    }
    if (type == MemorySize.class) {
      return type("[\"integer\", \"string\"]", "[0-9]+(Ki|Mi|Gi|%)?", key);
    }
    if (type == Duration.class) {
      return type("\"string\"", "(0|([0-9]+(ns|us|ms|s|m|h|d)){1,8})", key);
    }
    return "\"type\": \"string\", \"default\": \"" + key.fallback() + "\"";
  }

  private static String type(String types, String pattern, ConfigKey key) {
    return "\"type\": %s, \"pattern\": \"^%s$\", \"default\": \"%s\""
        .formatted(types, pattern, key.fallback());
  }

  private void read(String section, String record, String source) {
    Matcher comments = COMMENT.matcher(source);
    while (comments.find()) {
      if (comments.group(2).equals(record)) {
        String[] parts = clean(comments.group(1)).split("@param ", -1);
        abouts.put(section, parts[0].replaceFirst(" Section `\\w+`\\.", "").strip());
        for (int i = 1; i < parts.length; i++) {
          String[] words = parts[i].strip().split(" ", 2);
          meanings.put(section + "." + words[0], sentence(words[1]));
        }
      }
    }
  }

  private static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }

  private static String clean(String comment) {
    return comment
        .replaceAll("\\n\\s*\\* ?", " ")
        .replaceAll("\\{@(?:code|link)\\s+([^}]*)}", "`$1`")
        .replaceAll("\\s+", " ")
        .strip();
  }

  private static void wrap(StringBuilder text, String meaning) {
    StringBuilder line = new StringBuilder("  #");
    for (String word : meaning.split(" ", -1)) {
      if (line.length() + word.length() > 98) {
        text.append(line).append('\n');
        line.setLength(0);
        line.append("  #");
      }
      line.append(' ').append(word);
    }
    text.append(line).append('\n');
  }

  private static String scalar(ConfigKey key) {
    // YAML reads a star as the beginning of an alias.
    boolean quoted = key.fallback().isEmpty() || key.fallback().startsWith("*");
    return quoted ? '"' + key.fallback() + '"' : key.fallback();
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"");
  }
}
