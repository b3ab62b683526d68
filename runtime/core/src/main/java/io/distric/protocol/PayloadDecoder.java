package io.distric.protocol;

import io.distric.command.MessageContext;
import io.distric.config.IngestConfig;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.message.MessagePackDecoder;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.message.ProtobufDecoder;
import io.distric.message.ProtobufType;
import io.distric.message.ProtobufTypes;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts payloads of all formats to JSON. Payloads in JSON are not copied; others are converted
 * in a buffer that the next message overwrites. Confined to one thread.
 */
public final class PayloadDecoder {

  private final MessagePackDecoder messagePack = new MessagePackDecoder();
  private final IngestConfig config;
  private final ProtobufTypes types;
  private final Set<String> schemas;
  private final ProtobufDecoder protobuf;
  private final JsonWriter bytes = new JsonWriter();

  /** The last content type and the Protobuf type in it, so that it is not parsed again. */
  private String contentType = "";

  private @Nullable String typeName;

  /**
   * Creates a decoder.
   *
   * @param types types of Protobuf messages
   * @param schemas names of the schemas in the catalog. A Protobuf message belongs to the schema
   *     that has the name of its type without the package
   * @param enforces whether the catalog has a {@code message}, whose check must see each wrong
   *     field
   */
  public PayloadDecoder(
      ProtobufTypes types, Set<String> schemas, boolean enforces, IngestConfig config) {
    this.config = config;
    this.types = types;
    this.schemas = schemas;
    boolean checked = enforces || !config.validation().equals("off");
    this.protobuf =
        new ProtobufDecoder(types, config.messageBytesMax(), config.depthMax(), checked);
  }

  /** Returns the message in JSON. */
  public InboundMessage read(InboundMessage message) throws MalformedMessage {
    return switch (message.format()) {
      case JSON -> message;
      case MESSAGE_PACK -> {
        int size = messagePack.read(message.bytes(), message.offset(), message.length());
        yield message.withJson(messagePack.json(), size, message.type());
      }
      case PROTOBUF -> {
        ProtobufType type = type(message);
        int size = protobuf.read(type, message.bytes(), message.offset(), message.length());
        yield message.withJson(protobuf.json(), size, schema(message.type(), type));
      }
      case BYTES -> {
        int size = wrap(message);
        byte[] both = withFieldsOfText(message);
        yield both == null
            ? message.withJson(bytes.array(), size, message.type())
            : message.withJson(both, both.length, message.type());
      }
    };
  }

  /** Writes an object with the bytes in Base64, and their number. */
  private int wrap(InboundMessage message) {
    int end = message.offset() + message.length();
    bytes.reset();
    bytes.raw('{');
    bytes.text("message_bytes");
    bytes.raw(':');
    bytes.base64(message.bytes(), message.offset(), end);
    bytes.raw(',');
    bytes.text("message_size");
    bytes.raw(':');
    bytes.number(message.length(), 0);
    bytes.raw('}');
    return bytes.size();
  }

  /**
   * Adds the fields of a JSON object in plain text to those that {@link #wrap} has written. Returns
   * null for other content, and if the result would be refused as a message.
   */
  private byte @Nullable [] withFieldsOfText(InboundMessage message) {
    MessageContext context = message.context();
    String type = context == null ? null : context.contentType();
    if (context == null
        || type == null
        || !type.split(";", 2)[0].strip().equalsIgnoreCase("text/plain")) {
      return null;
    }
    try {
      if (!(Json.parse(message.bytes(), message.offset(), message.length(), config.depthMax())
              instanceof Value.Fields(var given))
          || given.containsKey("message_bytes")
          || given.containsKey("message_size")) {
        return null;
      }
      LinkedHashMap<String, Value> fields = new LinkedHashMap<>(given);
      fields.putAll(((Value.Fields) Json.trusted(bytes.array(), 0, bytes.size())).fields());
      byte[] both = Json.write(new Value.Fields(fields));
      return fitsLimits(context.addTo(both, 0, both.length)) ? both : null;
    } catch (MalformedJson notJson) {
      return null;
    }
  }

  private boolean fitsLimits(byte[] json) {
    // Each value except the outermost one follows one of these characters.
    int valuesMax = 1;
    for (byte next : json) {
      valuesMax += next == ',' || next == '[' || next == '{' ? 1 : 0;
    }
    return json.length <= config.messageBytesMax()
        && valuesMax <= DecoderLimits.STANDARD.elementsMax();
  }

  /** Returns the declared type, or the Protobuf type if only that is the name of a schema. */
  private @Nullable String schema(@Nullable String declared, ProtobufType type) {
    boolean known = declared != null && schemas.contains(declared);
    return !known && schemas.contains(type.lastPart()) ? type.lastPart() : declared;
  }

  private ProtobufType type(InboundMessage message) throws MalformedMessage {
    String name = named(message.context());
    name = name == null ? message.type() : name;
    ProtobufType type = name == null ? null : types.find(name);
    if (type != null) {
      return type;
    }
    String fault =
        name == null
            ? "the message does not name its Protobuf type; send Content-Type:"
                + " application/x-protobuf; messageType=shop.v1.Order"
            : "the catalog has no Protobuf type '%s'; correct the name, or store the type with 'distric schema push'"
                .formatted(name);
    throw new MalformedMessage(MalformedMessage.Kind.UNKNOWN_TYPE, fault, 0, "");
  }

  /** Returns the type in the content type, or else in the attribute dataschema of a CloudEvent. */
  private @Nullable String named(@Nullable MessageContext context) {
    if (context == null) {
      return null;
    }
    String content = context.contentType();
    if (content != null && !content.equals(contentType)) {
      contentType = content;
      typeName = parameter(content);
    }
    if (content != null && typeName != null) {
      return typeName;
    }
    String schema = context.headers().get("dataschema");
    return schema == null ? null : schema.substring(schema.lastIndexOf('/') + 1);
  }

  private static @Nullable String parameter(String contentType) {
    for (String part : contentType.split(";", -1)) {
      String[] pair = part.split("=", 2);
      String name = pair[0].strip().toLowerCase(Locale.ROOT);
      if (pair.length == 2 && (name.equals("messagetype") || name.equals("proto"))) {
        return pair[1].strip().replace("\"", "");
      }
    }
    return null;
  }
}
