package io.distric.client;

import io.distric.client.model.LiveTable;
import io.distric.client.model.Row;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes live tables. A key is a text or a number, or a list of them if the table has
 * several key columns. A row is a map, a record or another value that is written as a JSON object.
 */
public final class Tables {

  private static final int PLAIN_ZEROS_MAX = 30;
  private static final String ROW = "/tables/{}/rows/{}";
  private static final String ROW_NOT_FOUND = "DC-5031";

  /** A character needs at most three bytes, and a node accepts 1 MiB. */
  private static final int PART_CHARS = 300_000;

  private final Transport transport;

  Tables(Transport transport) {
    this.transport = transport;
  }

  /** Lists the tables that are declared or have rows. */
  public List<LiveTable> list() {
    return transport.list(Request.get("/tables"), "tables", LiveTable::new);
  }

  /** Lists the rows of a table, sorted by their keys. */
  public Listing<Row> rows(String table) {
    return Listing.of(transport, () -> Request.get("/tables/{}/rows", table), "rows", Row::new);
  }

  /** Returns a row; empty if the table has none with the key. */
  public Optional<Row> find(String table, Object key) {
    try {
      return Optional.of(transport.call(Request.get(ROW, table, text(key)), Row::new));
    } catch (ProblemException refused) {
      if (refused.code().equals(Optional.of(ROW_NOT_FOUND))) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  /** Adds or replaces a row that does not expire. */
  public Row put(String table, Object key, Object row) {
    return put(table, key, row, null);
  }

  /**
   * Adds or replaces a row.
   *
   * @param ttl the time after which the row expires; null: never
   */
  public Row put(String table, Object key, Object row, @Nullable Duration ttl) {
    Request request = Request.put(ROW, table, text(key)).query("ttl", text(ttl)).json(row);
    return transport.call(request.repeatable(), Row::new);
  }

  /** Deletes a row if it exists. */
  public void delete(String table, Object key) {
    count(Request.delete(ROW, table, text(key)));
  }

  /** Deletes all rows. */
  public void clear(String table) {
    count(Request.delete("/tables/{}/rows", table));
  }

  /**
   * Begins to replace all rows of a table.
   *
   * @param ttl the time after which the new rows expire; null: never
   */
  public Load load(String table, @Nullable Duration ttl) {
    return new Load(table, ttl);
  }

  private long count(Request request) {
    return transport.call(request.repeatable(), answer -> answer.number("rows"));
  }

  private static String text(Object key) {
    if (key instanceof String text) {
      return text;
    }
    String json = Request.jsonText(key);
    if (json.equals("null")) {
      throw new InvalidRequestException("the key of a row is null; use a text or a number", null);
    }
    return key instanceof Number ? spell(new BigDecimal(json).stripTrailingZeros()) : json;
  }

  /** Writes a number as a rule does when it looks for a row. */
  private static String spell(BigDecimal number) {
    int zeros = number.scale() < 0 ? -number.scale() : number.scale() - number.precision();
    return zeros > PLAIN_ZEROS_MAX ? number.toString() : number.toPlainString();
  }

  private static @Nullable String text(@Nullable Duration ttl) {
    return ttl == null ? null : ttl.toMillis() + "ms";
  }

  /** Sends rows in parts. Rules see them only after {@link #finish}. Used by one thread. */
  public final class Load {

    private final String table;
    private final @Nullable Duration ttl;
    private final String id = UUID.randomUUID().toString();
    private final StringBuilder part = new StringBuilder();
    private long rows;

    private Load(String table, @Nullable Duration ttl) {
      this.table = table;
      this.ttl = ttl;
    }

    /** Adds a row, which contains its key. No two rows may have the same key. */
    public void add(Object row) {
      addJson(Request.jsonText(row));
    }

    /** Adds a row that is a JSON object as text. */
    public void addJson(String row) {
      part.append(part.length() == 0 ? "" : ",").append(row);
      rows++;
      if (part.length() >= PART_CHARS) {
        send();
      }
    }

    /** Replaces the rows of the table, all at once. Returns their number. */
    public long finish() {
      send();
      return count(Request.post("/tables/{}/loads/{}/finish", table, id).query("rows", rows));
    }

    private void send() {
      byte[] body = ("{\"rows\":[" + part + "]}").getBytes(StandardCharsets.UTF_8);
      count(
          Request.post("/tables/{}/loads/{}", table, id)
              .query("ttl", text(ttl))
              .body(Request.JSON, body));
      part.setLength(0);
    }
  }
}
