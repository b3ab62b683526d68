package io.distric.verticle.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.distric.codec.JsonText;
import io.distric.verticle.http.VisibleFields.Condition;
import io.distric.verticle.http.VisibleFields.Listed;
import io.distric.verticle.http.VisibleFields.Whole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Copies the {@link VisibleFields} of one JSON text. It skips hidden values without decoding them.
 * Confined to one thread.
 */
final class FieldFilter {

  private static final String HIDDEN = "[hidden]";

  /** The node has written the text, and has applied its own limits to the values in it. */
  private static final JsonFactory PARSERS =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private final byte[] json;
  private final JsonText out = new JsonText(1024);

  FieldFilter(byte[] json) {
    this.json = json;
  }

  byte[] apply(VisibleFields visible) {
    try (JsonParser in = PARSERS.createParser(json)) {
      in.nextToken();
      value(in, visible);
      return out.toBytes();
    } catch (IOException e) {
      // The message of the parser quotes the text, so it must not reach the log.
      throw new UncheckedIOException(new IOException("the text is not valid JSON"));
    }
  }

  private void value(JsonParser in, VisibleFields visible) throws IOException {
    JsonToken token = in.currentToken();
    if (token == JsonToken.VALUE_NULL || visible == Whole.SHOWN) {
      copy(in);
    } else if (visible instanceof Listed listed && token == JsonToken.START_OBJECT) {
      object(in, listed);
    } else if (visible instanceof Listed && token == JsonToken.START_ARRAY) {
      out.list();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        value(in, visible);
      }
      out.endList();
    } else if (visible == Whole.HIDDEN_OBJECT) {
      in.skipChildren();
      out.object().name("hidden").bool(true).endObject();
    } else {
      in.skipChildren();
      out.text(HIDDEN);
    }
  }

  private void object(JsonParser in, Listed listed) throws IOException {
    Map<String, String> texts = new HashMap<>();
    out.object();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      Condition condition = listed.conditions().get(name);
      VisibleFields field =
          condition != null && condition.texts().contains(texts.getOrDefault(condition.field(), ""))
              ? Whole.SHOWN
              : listed.fields().getOrDefault(name, Whole.HIDDEN_TEXT);
      if (in.nextToken() == JsonToken.VALUE_STRING && field == Whole.SHOWN) {
        texts.put(name, in.getText());
      }
      if (field == Whole.LEFT_OUT) {
        in.skipChildren();
      } else {
        out.name(name);
        value(in, field);
      }
    }
    out.endObject();
  }

  /** Copies the bytes of a value, so that numbers keep their spelling. */
  private void copy(JsonParser in) throws IOException {
    int from = (int) in.currentTokenLocation().getByteOffset();
    in.skipChildren().finishToken();
    out.raw(Arrays.copyOfRange(json, from, (int) in.currentLocation().getByteOffset()));
  }
}
