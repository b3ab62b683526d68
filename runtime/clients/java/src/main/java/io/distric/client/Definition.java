package io.distric.client;

import io.distric.client.json.Json;
import java.nio.charset.StandardCharsets;

/** Rules, workflows or schedules in one of the formats that nodes read. Immutable. */
public final class Definition {

  private final String contentType;
  private final byte[] bytes;

  private Definition(String contentType, byte[] bytes) {
    this.contentType = contentType;
    this.bytes = bytes;
  }

  private static Definition text(String contentType, String text) {
    return new Definition(contentType, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Takes a text in the rule language, as in a {@code .distric} file. */
  public static Definition language(String text) {
    return text("text/x-distric", text);
  }

  /** Takes a text in YAML. */
  public static Definition yaml(String text) {
    return text("application/yaml", text);
  }

  /** Takes a text in JSON, such as one that {@link Json#write} has written. */
  public static Definition json(String text) {
    return text(Request.JSON, text);
  }

  /** Takes a file of {@code protoc --descriptor_set_out}, for {@link Catalog#descriptors}. */
  public static Definition descriptorSet(byte[] file) {
    return new Definition("application/octet-stream", file.clone());
  }

  String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Returns the name of the format, such as {@code yaml}: the end of the content type. */
  String format() {
    return contentType.replaceFirst(".*[/-]", "");
  }

  Request addTo(Request request) {
    return request.body(contentType, bytes);
  }
}
