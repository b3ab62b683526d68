package io.distric.verticle.facts;

import io.distric.codec.JsonText;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.facts.FactsOutcome;
import io.distric.facts.FillCounts;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Routes that fill time windows, and reset their keys. Thread-safe. */
record WindowChangeRoutes(WindowCorrections windows, BlockingReads threads) implements Routes {

  private static final int KEY_BYTES_MAX = 64 << 10;
  private static final int PART_BYTES_MAX = 2 << 20;
  private static final Pattern FILL = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  @Override
  public void bind(Handlers handlers) {
    handlers.on("resetWindowKey", this::reset);
    handlers.on("fillWindow", this::fillPart);
    handlers.on("finishFill", this::finishFill);
  }

  /** The key is in the body, because proxies log addresses. */
  private void reset(Call call) {
    String name = call.pathParam("id");
    JsonBody.read(
        call,
        KEY_BYTES_MAX,
        Set.of("key"),
        threads,
        body -> {
          List<String> key = list(body, "key").stream().map(WindowChangeRoutes::text).toList();
          JsonText out = new JsonText(64).object().name("window").text(name);
          return out.name("forgotten").number(windows.reset(name, key)).endObject();
        });
  }

  private void fillPart(Call call) {
    String name = call.pathParam("id");
    String fill = fill(call);
    int part = number(call, "part", "the position of the part, from 0");
    JsonBody.read(
        call,
        PART_BYTES_MAX,
        Set.of("messages"),
        threads,
        body -> json(windows.fillPart(name, fill, part, list(body, "messages"))));
  }

  private void finishFill(Call call) {
    String name = call.pathParam("id");
    String fill = fill(call);
    int parts = number(call, "parts", "the number of parts");
    String since = call.request().getParam("since", "");
    threads.json(call, () -> json(windows.finishFill(name, fill, parts, since)));
  }

  private static List<Value> list(JsonBody body, String key) {
    if (Paths.field(body.fields(), key) instanceof Value.Items(List<Value> items)) {
      return items;
    }
    throw RefusedException.badParameter("the body needs \"" + key + "\", a list", key);
  }

  private static String text(Value part) {
    if (part instanceof Value.Text(String text)) {
      return text;
    }
    throw RefusedException.badParameter("\"key\" must have a text for each field", "key");
  }

  private static String fill(Call call) {
    String fill = call.pathParam("fill");
    if (!FILL.matcher(fill).matches()) {
      throw RefusedException.badParameter(
          "the id of a fill has 1 to 64 letters, digits, '_' or '-'", "fill");
    }
    return fill;
  }

  private static int number(Call call, String parameter, String meaning) {
    String text = call.request().getParam(parameter, "");
    if (!NUMBER.matcher(text).matches()) {
      throw RefusedException.badParameter(
          "add the parameter " + parameter + ", with " + meaning, parameter);
    }
    return Integer.parseInt(text);
  }

  private static JsonText json(FactsOutcome.Filled filled) {
    FillCounts counts = filled.counts();
    JsonText out = new JsonText(256).object();
    out.name("counted").number(counts.counted()).name("too_new").number(counts.tooNew());
    out.name("without_key").number(counts.withoutKey()).name("invalid").number(counts.invalid());
    out.name("until").time(filled.window().earliest());
    return out.name("complete_since").time(filled.window().completeSince()).endObject();
  }
}
