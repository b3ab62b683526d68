package io.distric.verticle.rows;

import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.verticle.refusal.RefusedException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * The parameters of {@code table.get}, {@code table.put} or {@code table.delete}. The methods throw
 * a {@link RefusedException} for invalid ones.
 */
public record RowParameters(Value input) {

  public String table() {
    if (Paths.field(input, "table") instanceof Value.Text(String table)) {
      return table;
    }
    throw RefusedException.badParameter("table must be the name of a live table", "table");
  }

  public Value key() {
    return Paths.field(input, "key");
  }

  public Value.Fields cells() {
    return switch (Paths.field(input, "row")) {
      case Value.Fields cells -> cells;
      case Value.Missing _ -> new Value.Fields(new LinkedHashMap<>());
      default -> throw RefusedException.badParameter("row must be a map", "row");
    };
  }

  public Optional<Duration> ttl() {
    return switch (Functions.durationOrSame(Paths.field(input, "ttl"))) {
      case Value.Length(Duration ttl) -> Optional.of(ttl);
      case Value.Missing _ -> Optional.empty();
      default -> throw RefusedException.badParameter("ttl must be a duration, such as 24h", "ttl");
    };
  }
}
