package io.distric.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Any;
import com.google.protobuf.AnyProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Int64Value;
import com.google.protobuf.ListValue;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.StructProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Timestamp;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import com.google.protobuf.WrappersProto;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MalformedMessage.Kind;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProtobufDecoderTest {

  private static final String PROTO3 =
      """
      name: "shop.proto" package: "shop.v1" syntax: "proto3"
      dependency: "google/protobuf/timestamp.proto" dependency: "google/protobuf/duration.proto"
      dependency: "google/protobuf/struct.proto" dependency: "google/protobuf/wrappers.proto"
      dependency: "google/protobuf/any.proto"
      message_type {
        name: "Order"
        field { name: "approved" number: 1 type: TYPE_BOOL label: LABEL_OPTIONAL json_name: "approved" }
        field { name: "amount" number: 2 type: TYPE_INT64 label: LABEL_OPTIONAL json_name: "amount" }
        field { name: "sent_at" number: 3 type: TYPE_MESSAGE label: LABEL_OPTIONAL
                type_name: ".google.protobuf.Timestamp" json_name: "sentAt" }
        field { name: "wait" number: 4 type: TYPE_MESSAGE label: LABEL_OPTIONAL
                type_name: ".google.protobuf.Duration" json_name: "pause" }
        field { name: "data" number: 5 type: TYPE_MESSAGE label: LABEL_OPTIONAL
                type_name: ".google.protobuf.Struct" json_name: "data" }
        field { name: "limit" number: 6 type: TYPE_MESSAGE label: LABEL_OPTIONAL
                type_name: ".google.protobuf.Int64Value" json_name: "limit" }
        field { name: "detail" number: 7 type: TYPE_MESSAGE label: LABEL_OPTIONAL
                type_name: ".google.protobuf.Any" json_name: "detail" }
        field { name: "items" number: 8 type: TYPE_MESSAGE label: LABEL_REPEATED
                type_name: ".shop.v1.Order" json_name: "items" }
        field { name: "message_id" number: 9 type: TYPE_STRING label: LABEL_OPTIONAL
                json_name: "messageId" }
      }
      """;
  private static final String PROTO2 =
      """
      name: "old.proto" package: "old" syntax: "proto2"
      message_type {
        name: "Order"
        field { name: "id" number: 1 type: TYPE_STRING label: LABEL_REQUIRED }
        field { name: "paid" number: 2 type: TYPE_BOOL label: LABEL_OPTIONAL }
        field { name: "unit" number: 3 type: TYPE_STRING label: LABEL_OPTIONAL default_value: "EUR" }
      }
      """;
  private static final FileDescriptor[] GOOGLE = {
    TimestampProto.getDescriptor(),
    DurationProto.getDescriptor(),
    StructProto.getDescriptor(),
    WrappersProto.getDescriptor(),
    AnyProto.getDescriptor()
  };
  private static final String ZEROS = "\"approved\":false,\"amount\":0";
  private static final String NO_ITEMS = ",\"items\":[]}";

  private final FileDescriptor file;
  private final ProtobufTypes types;

  ProtobufDecoderTest() throws Exception {
    FileDescriptorProto proto3 = TextFormat.parse(PROTO3, FileDescriptorProto.class);
    file = FileDescriptor.buildFrom(proto3, GOOGLE);
    FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder().addFile(proto3);
    for (FileDescriptor imported : GOOGLE) {
      set.addFile(imported.toProto());
    }
    FileDescriptorSet old =
        FileDescriptorSet.newBuilder()
            .addFile(TextFormat.parse(PROTO2, FileDescriptorProto.class))
            .build();
    types = ProtobufTypes.of(List.of(set.build().toByteArray(), old.toByteArray()));
  }

  @Test
  void shouldShowFalseAndZero() throws Exception {
    // then
    assertEquals("{" + ZEROS + NO_ITEMS, json("shop.v1.Order", new byte[0]));
  }

  @Test
  void shouldConvertTheTypesOfGoogleToValuesOfRules() throws Exception {
    // given
    Struct data =
        Struct.newBuilder()
            .putFields("none", Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build())
            .putFields(
                "list",
                Value.newBuilder()
                    .setListValue(
                        ListValue.newBuilder()
                            .addValues(Value.newBuilder().setNumberValue(0.1))
                            .addValues(Value.newBuilder().setStringValue("a")))
                    .build())
            .build();
    DynamicMessage.Builder order =
        order("amount", Long.MIN_VALUE)
            .setField(field("sent_at"), Timestamp.newBuilder().setSeconds(1768478400).build())
            .setField(
                field("wait"), Duration.newBuilder().setSeconds(90).setNanos(500_000_000).build())
            .setField(field("data"), data)
            .setField(field("limit"), Int64Value.getDefaultInstance());

    // then
    assertEquals(
        "{\"approved\":false,\"amount\":-9223372036854775808,\"sent_at\":\"2026-01-15T12:00:00Z\","
            + "\"pause\":\"90s500ms\",\"data\":{\"none\":null,\"list\":[0.1,\"a\"]},\"limit\":0"
            + NO_ITEMS,
        json("shop.v1.Order", order.build().toByteArray()));
  }

  @Test
  void shouldReadTheMessageInAnAny() throws Exception {
    // given
    Any known = Any.pack(order("amount", 5L).build(), "type.googleapis.com");
    Any unknown =
        Any.newBuilder().setTypeUrl("x/y.Z").setValue(ByteString.copyFromUtf8("a")).build();
    Any time = Any.pack(Timestamp.getDefaultInstance());

    // then
    String start = "{" + ZEROS + ",\"detail\":{\"@type\":\"";
    assertEquals(
        start
            + "type.googleapis.com/shop.v1.Order\",\"approved\":false,\"amount\":5,"
            + "\"items\":[],\"message_id\":\"\"}"
            + NO_ITEMS,
        json("shop.v1.Order", order("detail", known).build().toByteArray()));
    assertEquals(
        start + "x/y.Z\",\"value\":\"YQ==\"}" + NO_ITEMS,
        json("shop.v1.Order", order("detail", unknown).build().toByteArray()));
    assertEquals(
        start
            + "type.googleapis.com/google.protobuf.Timestamp\",\"value\":\"1970-01-01T00:00:00Z\"}"
            + NO_ITEMS,
        json("shop.v1.Order", order("detail", time).build().toByteArray()));
  }

  @Test
  void shouldDistinguishMissingFieldsInProto2() throws Exception {
    // then
    assertEquals("{\"id\":\"a\",\"unit\":\"EUR\"}", json("old.Order", hex("0a 01 61")));
    assertEquals(
        "{\"id\":\"a\",\"paid\":false,\"unit\":\"EUR\"}", json("old.Order", hex("0a 01 61 10 00")));
    assertRefused(Kind.WRONG_TYPE, "/id", "old.Order", "");
  }

  @Test
  void shouldRefuseFieldsThatDoNotFitTheirType() throws Exception {
    // given
    String textForAmount = "12 01 61";

    // then
    assertRefused(Kind.WRONG_TYPE, "/amount", "shop.v1.Order", textForAmount);
    assertRefused(Kind.WRONG_TYPE, "/items/1/amount", "shop.v1.Order", "42 00 42 03 12 01 61");
    assertRefused(Kind.SYNTAX, "", "shop.v1.Order", "12 05 61");
    ProtobufDecoder lenient = new ProtobufDecoder(types, 1000, 64, false);
    byte[] bytes = hex(textForAmount);
    int size = lenient.read(types.find("shop.v1.Order"), bytes, 0, bytes.length);
    assertEquals("{" + ZEROS + NO_ITEMS, new String(lenient.json(), 0, size, UTF_8));
  }

  @Test
  void shouldIgnoreUnknownFields() throws Exception {
    // given
    UnknownFieldSet more =
        UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).addFixed32(2).build())
            .addField(
                100,
                UnknownFieldSet.Field.newBuilder()
                    .addGroup(UnknownFieldSet.getDefaultInstance())
                    .build())
            .build();

    // then
    assertEquals("{" + ZEROS + NO_ITEMS, json("shop.v1.Order", more.toByteArray()));
  }

  @Test
  void shouldLimitDepthAndSize() throws Exception {
    // given
    DynamicMessage nested = order("amount", 1L).build();
    for (int i = 0; i < 70; i++) {
      nested = order("items", List.of(nested)).build();
    }
    String empty = "42 00".repeat(1000);

    // then
    assertRefused(
        Kind.TOO_DEEP,
        "/items/0".repeat(32),
        "shop.v1.Order",
        HexFormat.of().formatHex(nested.toByteArray()));
    assertRefused(Kind.TOO_LARGE, null, "shop.v1.Order", empty);
  }

  @Test
  void shouldFindTypesByTheLastPartOfTheirName() throws Exception {
    // then
    assertNull(types.find("Order"), "two types have this name");
    assertEquals("old.Order", types.find("old.Order").name());
    assertNull(types.find("Timestamp"));
  }

  @Test
  void shouldNameAMissingImport() {
    // given
    FileDescriptorSet set = FileDescriptorSet.newBuilder().addFile(file.toProto()).build();

    // when
    InvalidDescriptorsException refused =
        assertThrows(
            InvalidDescriptorsException.class, () -> ProtobufTypes.names(set.toByteArray()));

    // then
    assertTrue(
        refused.getMessage().startsWith("shop.proto imports google/protobuf/timestamp.proto"),
        refused::getMessage);
    assertTrue(refused.getMessage().contains("--include_imports"));
    assertThrows(
        InvalidDescriptorsException.class, () -> ProtobufTypes.names("syntax".getBytes(UTF_8)));
    assertThrows(InvalidDescriptorsException.class, () -> ProtobufTypes.names(new byte[0]));
  }

  @Test
  void shouldRefuseATimestampWithMoreNanosecondsThanASecond() {
    // then
    assertRefused(Kind.NUMBER_RANGE, "/sent_at", "shop.v1.Order", "1a 06 10 8094ebdc03");
  }

  @ParameterizedTest
  @ValueSource(strings = {"EDITION_2023", "EDITION_2024"})
  void shouldLeaveOutUnsetFieldsOfEditionsUnlessTheirPresenceIsImplicit(String edition)
      throws Exception {
    // given
    String text =
        """
        name: "new.proto" syntax: "editions" edition: %s
        message_type {
          name: "Order"
          field { name: "paid" number: 1 type: TYPE_BOOL label: LABEL_OPTIONAL }
          field { name: "sent" number: 2 type: TYPE_BOOL label: LABEL_OPTIONAL
                  options { features { field_presence: IMPLICIT } } }
        }
        """
            .formatted(edition);
    FileDescriptorSet set =
        FileDescriptorSet.newBuilder()
            .addFile(TextFormat.parse(text, FileDescriptorProto.class))
            .build();
    ProtobufTypes edited = ProtobufTypes.of(List.of(set.toByteArray()));
    ProtobufDecoder decoder = new ProtobufDecoder(edited, 10_000, 64, true);

    // when
    int size = decoder.read(edited.find("Order"), new byte[0], 0, 0);

    // then
    assertEquals("{\"sent\":false}", new String(decoder.json(), 0, size, UTF_8));
  }

  @Test
  void shouldRefuseAnUnknownEdition() {
    // given
    FileDescriptorProto latest =
        FileDescriptorProto.newBuilder()
            .setName("latest.proto")
            .setSyntax("editions")
            .setEdition(Edition.EDITION_99999_TEST_ONLY)
            .build();
    byte[] set = FileDescriptorSet.newBuilder().addFile(latest).build().toByteArray();

    // when
    InvalidDescriptorsException refused =
        assertThrows(InvalidDescriptorsException.class, () -> ProtobufTypes.names(set));

    // then
    assertTrue(refused.getMessage().startsWith("latest.proto is not supported"), refused::toString);
  }

  private DynamicMessage.Builder order(String name, Object value) {
    return DynamicMessage.newBuilder(type()).setField(field(name), value);
  }

  private Descriptor type() {
    return file.findMessageTypeByName("Order");
  }

  private FieldDescriptor field(String name) {
    return type().findFieldByName(name);
  }

  private void assertRefused(Kind kind, String pointer, String type, String message) {
    MalformedMessage refused = assertThrows(MalformedMessage.class, () -> json(type, hex(message)));
    assertEquals(kind, refused.kind(), refused::getMessage);
    if (pointer != null) {
      assertEquals(pointer, refused.pointer(), refused::getMessage);
    }
  }

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }

  private String json(String type, byte[] message) throws MalformedMessage {
    ProtobufDecoder decoder = new ProtobufDecoder(types, 10_000, 64, true);
    int size = decoder.read(types.find(type), message, 0, message.length);
    return new String(decoder.json(), 0, size, UTF_8);
  }
}
