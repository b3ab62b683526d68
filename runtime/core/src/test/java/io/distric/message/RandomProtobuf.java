package io.distric.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.distric.dsl.match.message.BinaryNumbers;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Random messages of a type with all kinds of fields, and the values that rules should read. These
 * are computed with Google's library.
 */
final class RandomProtobuf {

  private static final int DEPTH_MAX = 3;

  private final RandomGenerator random;
  private final FileDescriptorProto file;
  private final Descriptor type;

  RandomProtobuf(RandomGenerator random) throws DescriptorValidationException {
    this.random = random;
    this.file = file();
    this.type = FileDescriptor.buildFrom(file, new FileDescriptor[0]).findMessageTypeByName("All");
  }

  byte[] descriptorSet() {
    return FileDescriptorSet.newBuilder().addFile(file).build().toByteArray();
  }

  private static FileDescriptorProto file() {
    DescriptorProto.Builder all = DescriptorProto.newBuilder().setName("All");
    all.addOneofDecl(OneofDescriptorProto.newBuilder().setName("choice"));
    for (FieldDescriptorProto.Type kind : FieldDescriptorProto.Type.values()) {
      if (kind == FieldDescriptorProto.Type.TYPE_GROUP) {
        continue;
      }
      String name = kind.name().toLowerCase(Locale.ROOT);
      add(all, "one_" + name, kind, Label.LABEL_OPTIONAL);
      add(all, "list_" + name, kind, Label.LABEL_REPEATED);
      add(all, "choice_" + name, kind, Label.LABEL_OPTIONAL).setOneofIndex(0);
      if (kind != FieldDescriptorProto.Type.TYPE_MESSAGE) {
        addMap(all, name, kind);
      }
    }
    for (FieldDescriptorProto.Type kind :
        List.of(
            FieldDescriptorProto.Type.TYPE_BOOL,
            FieldDescriptorProto.Type.TYPE_STRING,
            FieldDescriptorProto.Type.TYPE_ENUM)) {
      all.addOneofDecl(OneofDescriptorProto.newBuilder().setName("_" + kind));
      add(all, "optional_" + kind, kind, Label.LABEL_OPTIONAL)
          .setProto3Optional(true)
          .setOneofIndex(all.getOneofDeclCount() - 1);
    }
    return FileDescriptorProto.newBuilder()
        .setName("all.proto")
        .setPackage("test")
        .setSyntax("proto3")
        .addMessageType(all)
        .addEnumType(
            EnumDescriptorProto.newBuilder()
                .setName("Word")
                .addValue(EnumValueDescriptorProto.newBuilder().setName("NO_WORD").setNumber(0))
                .addValue(EnumValueDescriptorProto.newBuilder().setName("WORD").setNumber(7)))
        .build();
  }

  private static FieldDescriptorProto.Builder add(
      DescriptorProto.Builder message, String name, FieldDescriptorProto.Type kind, Label label) {
    FieldDescriptorProto.Builder field =
        message.addFieldBuilder().setName(name).setType(kind).setLabel(label);
    field.setNumber(message.getFieldCount() * 3 - 2);
    if (kind == FieldDescriptorProto.Type.TYPE_MESSAGE) {
      field.setTypeName(".test.All");
    } else if (kind == FieldDescriptorProto.Type.TYPE_ENUM) {
      field.setTypeName(".test.Word");
    }
    return field;
  }

  /** Adds a map with keys of a type, if it can be a key, and else with values of this type. */
  private static void addMap(
      DescriptorProto.Builder message, String name, FieldDescriptorProto.Type kind) {
    boolean key =
        switch (kind) {
          case TYPE_DOUBLE, TYPE_FLOAT, TYPE_BYTES, TYPE_ENUM -> false;
          default -> true;
        };
    String field = "map_" + name;
    String entry = camel(field) + "Entry";
    DescriptorProto.Builder pair =
        DescriptorProto.newBuilder()
            .setName(entry)
            .setOptions(MessageOptions.newBuilder().setMapEntry(true));
    add(pair, "key", key ? kind : FieldDescriptorProto.Type.TYPE_STRING, Label.LABEL_OPTIONAL)
        .setNumber(1);
    add(pair, "value", key ? FieldDescriptorProto.Type.TYPE_MESSAGE : kind, Label.LABEL_OPTIONAL)
        .setNumber(2);
    message.addNestedType(pair);
    add(message, field, FieldDescriptorProto.Type.TYPE_MESSAGE, Label.LABEL_REPEATED)
        .setTypeName(".test.All." + entry);
  }

  private static String camel(String name) {
    StringBuilder camel = new StringBuilder();
    for (String part : name.split("_", -1)) {
      camel.append(part.substring(0, 1).toUpperCase(Locale.ROOT)).append(part.substring(1));
    }
    return camel.toString();
  }

  Message next() {
    return message(type, 1);
  }

  /**
   * Reads a message with Google's library. Returns null if it is invalid, which can also be in a
   * value that a later one replaces. The decoder does not read such values.
   */
  @Nullable Message parse(byte[] bytes) {
    try {
      return DynamicMessage.parseFrom(type, bytes);
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }

  private Message message(Descriptor descriptor, int depth) {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(descriptor);
    for (FieldDescriptor field : descriptor.getFields()) {
      boolean inner = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
      if (random.nextInt(inner ? 12 : 3) != 0 || (inner && depth > DEPTH_MAX)) {
        continue;
      }
      if (field.isRepeated()) {
        for (int i = random.nextInt(4); i > 0; i--) {
          message.addRepeatedField(field, value(field, depth));
        }
      } else {
        message.setField(field, value(field, depth));
      }
    }
    return message.build();
  }

  private Object value(FieldDescriptor field, int depth) {
    return switch (field.getJavaType()) {
      case INT -> random.nextInt() >> random.nextInt(32);
      case LONG -> random.nextLong() >> random.nextInt(64);
      case FLOAT -> random.nextInt(1000) / 8f;
      case DOUBLE -> random.nextInt() / 100.0;
      case BOOLEAN -> random.nextBoolean();
      case STRING -> random.nextBoolean() ? "" : "é\"" + random.nextInt(5);
      case BYTE_STRING -> ByteString.copyFrom(new byte[random.nextInt(4)]);
      case ENUM -> field.getEnumType().getValues().get(random.nextInt(2));
      case MESSAGE -> message(field.getMessageType(), depth + 1);
    };
  }

  /** Returns a message as rules should read it. */
  static Value.Fields expected(Message message) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isMapField()) {
        LinkedHashMap<String, Value> entries = new LinkedHashMap<>();
        for (Object each : (List<?>) message.getField(field)) {
          Message entry = (Message) each;
          FieldDescriptor key = entry.getDescriptorForType().findFieldByNumber(1);
          FieldDescriptor value = entry.getDescriptorForType().findFieldByNumber(2);
          entries.put(key(entry.getField(key), key), expected(value, entry.getField(value)));
        }
        fields.put(field.getName(), new Value.Fields(entries));
      } else if (field.isRepeated()) {
        List<Value> elements = new ArrayList<>();
        ((List<?>) message.getField(field)).forEach(each -> elements.add(expected(field, each)));
        fields.put(field.getName(), new Value.Items(elements));
      } else if (!field.hasPresence() || message.hasField(field)) {
        fields.put(field.getName(), expected(field, message.getField(field)));
      }
    }
    return new Value.Fields(fields);
  }

  private static String key(Object value, FieldDescriptor field) {
    return expected(field, value) instanceof Value.Num(var number)
        ? number.toPlainString()
        : String.valueOf(value);
  }

  private static Value expected(FieldDescriptor field, Object value) {
    return switch (value) {
      case Message inner -> expected(inner);
      case Boolean bool -> bool ? Value.Bool.TRUE : Value.Bool.FALSE;
      case ByteString bytes ->
          new Value.Text(Base64.getEncoder().encodeToString(bytes.toByteArray()));
      case EnumValueDescriptor word when word.getIndex() < 0 ->
          new Value.Num(BigDecimal.valueOf(word.getNumber()));
      case EnumValueDescriptor word -> new Value.Text(word.getName());
      // Only in an entry of a map that a later one replaces. The decoder refuses all others.
      case Number number when !Double.isFinite(number.doubleValue()) -> Value.Null.NULL;
      case Float number -> new Value.Num(BinaryNumbers.ofFloat(number));
      case Double number -> new Value.Num(BinaryNumbers.ofDouble(number));
      case Number number -> {
        String digits =
            switch (field.getType()) {
              case UINT64, FIXED64 -> Long.toUnsignedString(number.longValue());
              case UINT32, FIXED32 -> Integer.toUnsignedString(number.intValue());
              default -> number.toString();
            };
        yield new Value.Num(new BigDecimal(digits));
      }
      default -> new Value.Text(value.toString());
    };
  }
}
