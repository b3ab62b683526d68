package io.distric.verticle.facts;

import io.distric.access.NamePatterns;
import io.distric.codec.JsonText;
import io.distric.dsl.print.ColumnText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.StoredKeys;
import io.distric.facts.LiveRow;
import io.distric.facts.RowCondition;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Routes that read and change the rows of live tables. Thread-safe. */
record TableRoutes(Tables tables, BlockingReads threads) implements Routes {

  private static final int ROW_BYTES_MAX = 64 << 10;
  private static final int PART_BYTES_MAX = 1 << 20;
  private static final Pattern LOAD = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "listTables", call -> threads.json(call, () -> list(call.client().scope().tables())));
    handlers.on("listRows", this::rows);
    handlers.on("clearTable", this::clear);
    handlers.on("getRow", this::get);
    handlers.on("putRow", this::put);
    handlers.on("deleteRow", this::delete);
    handlers.on("loadRows", this::loadPart);
    handlers.on("finishLoad", this::finishLoad);
  }

  private JsonText list(NamePatterns allowed) {
    JsonText out = new JsonText(512).object().name("tables").list();
    for (Tables.Summary table : tables.list()) {
      if (!allowed.allows(table.name())) {
        continue;
      }
      out.object().name("name").text(table.name()).name("key").texts(table.key());
      table.by().written().ifPresent(word -> out.name("by").text(word));
      if (!table.columns().isEmpty()) {
        out.name("columns").raw(Json.write(ColumnText.fields(table.columns())));
      }
      List<String> columns = tables.readColumns(table.name());
      if (!columns.isEmpty()) {
        out.name("read_columns").texts(columns);
      }
      out.name("declared").bool(!table.key().isEmpty());
      out.name("rows").number(table.rows()).name("bytes").number(table.bytes()).endObject();
    }
    return out.endList().endObject();
  }

  private void rows(Call call) {
    String table = call.pathParam("id");
    String after = Objects.requireNonNullElse(call.request().getParam("cursor"), "");
    int limit = Parameters.pageLimit(call.request());
    threads.json(call, () -> page(tables.rows(table, after, limit + 1), limit));
  }

  private static JsonText page(List<LiveRow> rows, int limit) {
    JsonText out = new JsonText(4096).object().name("rows").list();
    rows.stream().limit(limit).forEach(row -> write(out, row));
    String next = rows.size() > limit ? rows.get(limit - 1).key() : null;
    return out.endList().name("next").text(next).endObject();
  }

  private void clear(Call call) {
    // The router also leads "/rows/" and "/rows/." here, which were meant to delete a single row.
    if (!Objects.requireNonNullElse(call.request().path(), "").endsWith("/rows")) {
      throw RefusedException.badParameter(
          "the path has no key after /rows/; add the key, or end the path with /rows to delete all"
              + " rows",
          "key");
    }
    String table = call.pathParam("id");
    threads.json(
        call,
        () -> {
          tables.clear(table);
          return count(0);
        });
  }

  private void get(Call call) {
    String table = call.pathParam("id");
    Value key = key(call);
    threads.run(
        call,
        () -> tables.row(table, key),
        row -> {
          call.response().putHeader(HttpHeaders.ETAG, "\"" + RowCondition.tag(row) + "\"");
          HttpResponses.json(call.request(), 200, write(new JsonText(256), row));
        });
  }

  private void put(Call call) {
    String table = call.pathParam("id");
    Value key = key(call);
    Optional<Duration> ttl = ttl(call);
    RowCondition condition = condition(call);
    JsonBody.readAny(
        call,
        ROW_BYTES_MAX,
        threads,
        body -> write(new JsonText(256), tables.put(table, key, body.fields(), ttl, condition)));
  }

  private void delete(Call call) {
    String table = call.pathParam("id");
    Value key = key(call);
    RowCondition condition = condition(call);
    threads.json(call, () -> count(tables.delete(table, key, condition)));
  }

  private void loadPart(Call call) {
    String table = call.pathParam("id");
    String load = load(call);
    Optional<Duration> ttl = ttl(call);
    JsonBody.read(
        call,
        PART_BYTES_MAX,
        Set.of("rows"),
        threads,
        body -> {
          if (!(Paths.field(body.fields(), "rows") instanceof Value.Items(List<Value> rows))) {
            throw RefusedException.badParameter(
                "the body needs \"rows\", a list of objects", "rows");
          }
          return count(tables.loadPart(table, load, rows, ttl));
        });
  }

  private void finishLoad(Call call) {
    String table = call.pathParam("id");
    String load = load(call);
    String rows = call.request().getParam("rows", "");
    if (!COUNT.matcher(rows).matches()) {
      throw RefusedException.badParameter(
          "add the parameter rows, with the number of rows in all parts", "rows");
    }
    threads.json(call, () -> count(tables.finishLoad(table, load, Integer.parseInt(rows))));
  }

  private static Value key(Call call) {
    return new Value.Text(call.pathParam("key"));
  }

  private static RowCondition condition(Call call) {
    String noneMatch = call.request().getHeader(HttpHeaders.IF_NONE_MATCH);
    if (noneMatch != null && !noneMatch.strip().equals(RowCondition.ANY)) {
      throw RefusedException.badParameter(
          "If-None-Match must be *, not '" + noneMatch + "'", "If-None-Match");
    }
    // A proxy that compresses the response marks its tag as weak.
    Optional<String> match =
        Optional.ofNullable(call.request().getHeader(HttpHeaders.IF_MATCH))
            .map(tag -> tag.strip().replaceFirst("^W/", "").replace("\"", ""));
    return new RowCondition(match, noneMatch != null);
  }

  private static String load(Call call) {
    String load = call.pathParam("load");
    if (!LOAD.matcher(load).matches()) {
      throw RefusedException.badParameter(
          "the id of a load has 1 to 64 letters, digits, '_' or '-'", "load");
    }
    return load;
  }

  private static Optional<Duration> ttl(Call call) {
    String text = call.request().getParam("ttl");
    Optional<Duration> ttl = Optional.ofNullable(text).flatMap(Times::duration);
    if (text != null && ttl.isEmpty()) {
      throw RefusedException.badParameter(
          "ttl must be a duration such as 24h or P1D, not '" + text + "'", "ttl");
    }
    return ttl;
  }

  private static JsonText count(int rows) {
    return new JsonText(32).object().name("rows").number(rows).endObject();
  }

  private static JsonText write(JsonText out, LiveRow row) {
    out.object().name("key").text(StoredKeys.written(row.key())).name("row").raw(row.json());
    if (row.expiresAt() != LiveRow.NEVER) {
      out.name("expires_at").time(row.expiresAt());
    }
    return out.endObject();
  }
}
