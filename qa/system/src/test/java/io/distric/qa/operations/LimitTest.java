package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.LoadedConfig;
import io.distric.config.RetentionSetting;
import io.distric.config.ValueParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the table {@link Limit} with the manual and the defaults. */
final class LimitTest {

  private static final Pattern SETTING =
      Pattern.compile("`([a-z]+\\.\\w*(?:Max|Min|Bytes|Window|[rR]etention))\\b");
  private static final Pattern WITHOUT_SETTING =
      Pattern.compile("(?m)^\\| ([^|]+) \\| – \\| \\d+%");

  @Test
  void shouldHaveARowForEachLimitOfTheManual() throws IOException {
    // given
    String manual =
        Files.readString(Path.of("../../docs/reference/nodes.md"))
            + Files.readString(Path.of("../../docs/reference/memory.md"));
    Set<String> documented = new TreeSet<>();

    // when
    Stream.of(SETTING, WITHOUT_SETTING)
        .flatMap(pattern -> pattern.matcher(manual).results())
        .forEach(found -> documented.add(found.group(1)));

    // then
    assertEquals(
        documented, new TreeSet<>(Stream.of(Limit.values()).map(it -> it.setting).toList()));
  }

  @Test
  void shouldStoreEachRetentionWithItsData() {
    assertEquals(
        Limit.of(Limit.Kind.RETENTION).stream().map(it -> it.setting).toList(),
        Stream.of(RetentionSetting.values()).map(RetentionSetting::key).toList());
  }

  @Test
  void shouldKeepTheFixedDefaultsOfTheReleases() throws Exception {
    LoadedConfig defaults = ConfigLoader.load(null, Map.of(), Map.of());

    for (Limit limit : Limit.of(Limit.Kind.NEVER_LOWER, Limit.Kind.RETENTION)) {
      assertTrue(amount(defaults, limit) >= amount(limit.detail), limit.setting);
    }
    for (Limit limit : Limit.of(Limit.Kind.NEVER_HIGHER)) {
      assertTrue(amount(defaults, limit) <= amount(limit.detail), limit.setting);
    }
  }

  private static long amount(LoadedConfig defaults, Limit limit) {
    return amount(defaults.settings().get(limit.setting).value());
  }

  private static long amount(String text) {
    return text.matches(".*[hd]")
        ? ValueParser.duration(text).toMillis()
        : ValueParser.number(text);
  }
}
