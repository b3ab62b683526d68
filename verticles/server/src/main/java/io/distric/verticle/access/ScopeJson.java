package io.distric.verticle.access;

import io.distric.access.KeyScope;
import io.distric.access.NamePatterns;
import io.distric.access.Role;
import io.distric.codec.JsonText;
import io.distric.config.ValueParser;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import io.distric.verticle.refusal.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes the scope of an access key. */
final class ScopeJson {

  static final String FIELD = "scope";

  private static final String WORKFLOWS = "workflows";
  private static final String TASK_TYPES = "task_types";
  private static final String TABLES = "tables";
  private static final String RATE = "rate";
  private static final String HIDE_DATA = "hide_data";
  private static final List<String> KEYS = List.of(WORKFLOWS, TASK_TYPES, TABLES, RATE, HIDE_DATA);
  private static final int PATTERNS_MAX = 32;
  private static final Pattern RATE_FORM = Pattern.compile("([1-9]\\d{0,5})/(\\S+)");
  private static final Duration PERIOD_MIN = Duration.ofSeconds(1);
  private static final Duration PERIOD_MAX = Duration.ofDays(1);

  private ScopeJson() {}

  /** Reads the scope for a key with some roles. Throws if it is invalid or does not fit them. */
  static KeyScope read(@Nullable Value json, Set<Role> roles) {
    if (json == null) {
      return KeyScope.NONE;
    }
    if (!(json instanceof Value.Fields(var fields))) {
      throw invalid("'scope' must be an object with some of " + String.join(", ", KEYS));
    }
    for (String key : fields.keySet()) {
      if (!KEYS.contains(key)) {
        throw invalid("unknown key '%s' in 'scope'; %s".formatted(key, Suggestion.hint(key, KEYS)));
      }
    }
    KeyScope scope =
        new KeyScope(
            names(fields, WORKFLOWS),
            names(fields, TASK_TYPES),
            names(fields, TABLES),
            fields.containsKey(RATE) ? rate(text(fields.get(RATE))) : null,
            hidesData(fields));
    String conflict = scope.conflict(roles).orElse(null);
    if (conflict != null) {
      throw invalid(conflict);
    }
    return scope;
  }

  private static boolean hidesData(Map<String, Value> fields) {
    if (fields.getOrDefault(HIDE_DATA, new Value.Bool(false)) instanceof Value.Bool(boolean set)) {
      return set;
    }
    throw invalid("'%s' must be true or false".formatted(HIDE_DATA));
  }

  private static NamePatterns names(Map<String, Value> fields, String key) {
    if (!fields.containsKey(key)) {
      return NamePatterns.ALL;
    }
    if (!(fields.get(key) instanceof Value.Items(var items))
        || items.isEmpty()
        || items.size() > PATTERNS_MAX) {
      throw invalid("'%s' must be a list of 1 to %d names".formatted(key, PATTERNS_MAX));
    }
    List<String> patterns = items.stream().map(ScopeJson::text).distinct().toList();
    for (String pattern : patterns) {
      if (!NamePatterns.isValid(pattern)) {
        throw invalid(
            "'%s' in '%s' must be a name, or the beginning of names with a * at its end"
                .formatted(pattern, key));
      }
    }
    return new NamePatterns(patterns);
  }

  private static KeyScope.Rate rate(String text) {
    Matcher parts = RATE_FORM.matcher(text);
    try {
      Duration period = parts.matches() ? ValueParser.duration(parts.group(2)) : Duration.ZERO;
      if (period.compareTo(PERIOD_MIN) >= 0 && period.compareTo(PERIOD_MAX) <= 0) {
        return new KeyScope.Rate(Integer.parseInt(parts.group(1)), period);
      }
    } catch (IllegalArgumentException e) {
      // Reported below, like a period that is too short or too long.
    }
    throw invalid(
        "the rate '%s' must have 1 to 999999 messages and a period from 1s to 24h, such as 100/1s"
            .formatted(text));
  }

  private static String text(@Nullable Value value) {
    return value instanceof Value.Text(String text) ? text : "";
  }

  private static RefusedException invalid(String why) {
    return RefusedException.badParameter(why, FIELD);
  }

  /** Adds a scope to an open object, if it limits anything. */
  static void write(JsonText out, KeyScope scope) {
    if (!scope.isLimited()) {
      return;
    }
    out.name(FIELD).object();
    write(out, WORKFLOWS, scope.workflows());
    write(out, TASK_TYPES, scope.taskTypes());
    write(out, TABLES, scope.tables());
    KeyScope.Rate rate = scope.rate();
    if (rate != null) {
      out.name(RATE).text(rate.toString());
    }
    if (scope.hidesData()) {
      out.name(HIDE_DATA).bool(true);
    }
    out.endObject();
  }

  private static void write(JsonText out, String key, NamePatterns names) {
    if (names.isLimited()) {
      out.name(key).texts(names.patterns());
    }
  }
}
