package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * A table whose rows are changed through the API.
 *
 * @param json the object as the node sent it
 */
public record LiveTable(JsonMap json) implements View {

  /** The name in the rules. */
  public String name() {
    return json.text("name");
  }

  /** The key columns; none unless the table is declared. */
  public List<String> key() {
    return json.texts("key");
  }

  /** How rules search the table: "prefix", "network" or "range"; empty for equal keys. */
  public Optional<String> by() {
    return json.findText("by");
  }

  /** Whether the catalog declares the table. Otherwise it only has rows from an earlier version. */
  public boolean isDeclared() {
    return json.flag("declared");
  }

  /** The number of rows. Rows count for up to a minute after they have expired. */
  public long rows() {
    return json.number("rows");
  }

  /** The memory of the rows on each coordinator. */
  public long bytes() {
    return json.number("bytes");
  }
}
