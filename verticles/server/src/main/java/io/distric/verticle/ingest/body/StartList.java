package io.distric.verticle.ingest.body;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.distric.api.ProblemCode;
import io.distric.verticle.http.Refused;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the body of {@code POST /api/v1/starts}: a list of workflows to start. */
public final class StartList {
  private static final int STARTS_MAX = 64;
  private static final int TEXT_CHARS_MAX = 4096;
  private static final List<String> HEADERS =
      List.of("Idempotency-Key", "Message-Key", "traceparent", "tracestate");

  /** Allows repeated keys, so that the evaluator refuses only the input that has them. */
  private static final JsonFactory FACTORY = new JsonFactory();

  private StartList() {}

  /** Returns a message for each start, with its own copy of the input. */
  public static List<EnvelopedMessage> read(byte[] bytes, int length, int itemsMax) throws Refused {
    int max = Math.min(STARTS_MAX, itemsMax);
    List<EnvelopedMessage> starts = new ArrayList<>();
    try (JsonParser parser = FACTORY.createParser(bytes, 0, length)) {
      // The parser has no offsets of bytes in other encodings.
      if (parser.nextToken() != JsonToken.START_ARRAY
          || parser.currentTokenLocation().getByteOffset() < 0) {
        throw new Refused("the body must be a JSON list of starts, in UTF-8", "");
      }
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        if (starts.size() == max) {
          throw new Refused(
              ProblemCode.BATCH_TOO_LONG.problem(
                  "the body has more than " + max + " starts; send several requests"));
        }
        starts.add(start(parser, bytes));
      }
      if (parser.nextToken() != null) {
        throw new Refused("there is more text after the list of starts", "");
      }
    } catch (IOException e) {
      throw new Refused(
          ProblemCode.MALFORMED_JSON.problem(
              "the starts are not valid JSON: " + Envelope.fault(e)));
    }
    if (starts.isEmpty()) {
      throw new Refused(ProblemCode.EMPTY_BATCH.problem("the body contains no start"));
    }
    return starts;
  }

  private static EnvelopedMessage start(JsonParser parser, byte[] bytes)
      throws Refused, IOException {
    requireObject(parser);
    String workflow = "";
    String key = "";
    byte[] input = null;
    MultiMap headers = HttpHeaders.headers();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      switch (name) {
        case "workflow_id" -> workflow = text(parser);
        case "business_key" -> key = text(parser);
        case "headers" -> readHeaders(parser, headers);
        case "input" -> input = input(parser, bytes);
        default ->
            throw refused(parser, "is unknown; use workflow_id, input, business_key or headers");
      }
    }
    if (workflow.isEmpty() || input == null) {
      throw refused(parser, "needs workflow_id and input");
    }
    var start = new MessageHeaders.Start(workflow, key.isEmpty() ? null : key);
    return new EnvelopedMessage(MessageHeaders.of(headers).starting(start), input, 0, input.length);
  }

  private static byte[] input(JsonParser parser, byte[] bytes) throws Refused, IOException {
    requireObject(parser);
    int from = (int) parser.currentTokenLocation().getByteOffset();
    parser.skipChildren();
    return Arrays.copyOfRange(bytes, from, (int) parser.currentTokenLocation().getByteOffset() + 1);
  }

  private static void readHeaders(JsonParser parser, MultiMap headers) throws Refused, IOException {
    requireObject(parser);
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      if (!HEADERS.contains(name)) {
        throw refused(parser, "is unknown; use " + String.join(", ", HEADERS));
      }
      // HTTP drops the spaces around a value, and an id must be the same on both routes.
      String value = text(parser).strip();
      if (!value.chars().allMatch(c -> c >= ' ' && c <= '~')) {
        throw refused(parser, "must consist of printable ASCII characters");
      }
      headers.set(name, value);
    }
  }

  private static String text(JsonParser parser) throws Refused, IOException {
    if (parser.currentToken() != JsonToken.VALUE_STRING
        || parser.getTextLength() > TEXT_CHARS_MAX) {
      throw refused(parser, "must be a text of at most " + TEXT_CHARS_MAX + " characters");
    }
    return parser.getText();
  }

  private static void requireObject(JsonParser parser) throws Refused {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw refused(parser, "must be a JSON object");
    }
  }

  private static Refused refused(JsonParser parser, String fault) {
    String pointer = parser.getParsingContext().pathAsPointer().toString();
    return new Refused("'" + pointer + "' in the list of starts " + fault, pointer);
  }
}
