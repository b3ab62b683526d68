package io.distric.dsl.trees;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A part of the JSON of a model. Numbers keep their spelling, so that they are rounded only once,
 * and NaN is a number, as XGBoost writes it.
 */
record JsonPart(String text, boolean isNumber, List<JsonPart> items, Map<String, JsonPart> fields) {

  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();
  static final JsonPart EMPTY = new JsonPart("", false, List.of(), Map.of());

  static JsonPart parse(String text) {
    return parse(text, new JsonParts(JsonParts.COUNT_MAX));
  }

  static JsonPart parse(String text, JsonParts parts) {
    try (JsonParser parser = JSON.createParser(text)) {
      return read(parser, parser.nextToken(), parts);
    } catch (IOException e) {
      throw ModelException.damaged("its JSON is not valid or not complete");
    }
  }

  private static JsonPart read(JsonParser parser, JsonToken token, JsonParts parts)
      throws IOException {
    if (token == JsonToken.START_OBJECT) {
      Map<String, JsonPart> fields = new HashMap<>();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        fields.put(name, read(parser, parser.nextToken(), parts));
      }
      return parts.map(fields);
    }
    if (token == JsonToken.START_ARRAY) {
      List<JsonPart> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(read(parser, parser.currentToken(), parts));
      }
      return parts.list(items);
    }
    if (token == null) {
      throw ModelException.damaged("its JSON is empty");
    }
    return parts.scalar(parser.getText(), token.isNumeric());
  }

  boolean has(String name) {
    return fields.containsKey(name);
  }

  JsonPart get(String name) {
    JsonPart part = fields.get(name);
    if (part == null) {
      throw ModelException.damaged("the field " + name + " is missing");
    }
    return part;
  }

  JsonPart orEmpty(String name) {
    return fields.getOrDefault(name, EMPTY);
  }

  int integer() {
    return Integer.parseInt(text);
  }

  int integerAt(int position) {
    return items.get(position).integer();
  }

  float floatAt(int position) {
    return Float.parseFloat(items.get(position).text());
  }

  List<String> texts() {
    return items.stream().map(JsonPart::text).toList();
  }

  boolean isInteger() {
    return isNumber && text.chars().allMatch(c -> c == '-' || Character.isDigit(c));
  }

  /** Returns this as the name of a category. A number has its shortest spelling: 7, not 7.0. */
  String category() {
    return isNumber && !isInteger()
        ? BigDecimal.valueOf(Double.parseDouble(text)).stripTrailingZeros().toPlainString()
        : text;
  }
}
