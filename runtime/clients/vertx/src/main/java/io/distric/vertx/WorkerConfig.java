package io.distric.vertx;

import io.distric.worker.WorkerBuilder;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the section {@code distric} of a verticle's configuration. Used by one thread. */
final class WorkerConfig {

  private static final String SECTION = "distric";

  private final JsonObject section;
  private final Set<String> known = new TreeSet<>();

  private WorkerConfig(JsonObject section) {
    this.section = section;
  }

  /**
   * Copies the settings to a builder. Blocks while it reads the file with the key.
   *
   * @throws IllegalArgumentException if a setting is unknown or unusable
   */
  static WorkerBuilder apply(JsonObject config, WorkerBuilder builder) {
    if (!(config.getValue(SECTION, JsonObject.of()) instanceof JsonObject nested)) {
      throw new IllegalArgumentException(
          "the setting distric of the verticle must be an object, such as {\"coordinators\":"
              + " \"127.0.0.1:9090\"}");
    }
    JsonObject section = nested.copy();
    for (String name : config.fieldNames()) {
      if (name.startsWith(SECTION + ".")) {
        section.put(name.substring(SECTION.length() + 1), config.getValue(name));
      }
    }
    new WorkerConfig(section).copyTo(builder);
    return builder;
  }

  private void copyTo(WorkerBuilder builder) {
    value("coordinators").map(WorkerConfig::addresses).ifPresent(builder::coordinators);
    text("name").ifPresent(builder::name);
    text("namespace").ifPresent(builder::namespace);
    text("zone").ifPresent(builder::zone);
    number("slots", 1).ifPresent(builder::slots);
    number("graceSeconds", 0).map(Duration::ofSeconds).ifPresent(builder::grace);
    value("labels").map(WorkerConfig::labels).ifPresent(builder::labels);
    matching("isolationRequired", "true|false", "true or false")
        .map(Boolean::valueOf)
        .ifPresent(builder::isolationRequired);
    text("secrets").map(Path::of).ifPresent(builder::secrets);
    text("authorities").map(Path::of).ifPresent(builder::authorities);
    Optional<String> keyFile = text("keyFile");
    text("key").or(() -> keyFile.map(WorkerConfig::readKey)).ifPresent(builder::key);
    Optional<Path> certificate = text("certificate").map(Path::of);
    Optional<Path> privateKey = text("privateKey").map(Path::of);
    for (String name : section.fieldNames()) {
      if (!known.contains(name)) {
        throw unusable(name, "is unknown; the settings are " + String.join(", ", known));
      }
    }
    if (certificate.isPresent() != privateKey.isPresent()) {
      throw unusable("certificate", "belongs to distric.privateKey; set both, or neither");
    }
    certificate.ifPresent(file -> builder.certificate(file, privateKey.orElseThrow()));
  }

  private Optional<Object> value(String name) {
    known.add(name);
    return Optional.ofNullable(section.getValue(name));
  }

  private Optional<String> text(String name) {
    return value(name).map(value -> scalar(name, value));
  }

  private Optional<Integer> number(String name, int min) {
    String expected = "a whole number from " + min + " to 999999";
    return matching(name, "[" + min + "-9][0-9]{0,5}", expected).map(Integer::valueOf);
  }

  private Optional<String> matching(String name, String pattern, String expected) {
    Optional<String> text = text(name);
    if (text.isPresent() && !text.get().matches(pattern)) {
      throw unusable(name, "is '%s'; give %s".formatted(text.get(), expected));
    }
    return text;
  }

  private static String scalar(String name, @Nullable Object value) {
    if (value == null || value instanceof JsonObject || value instanceof JsonArray) {
      throw unusable(name, "must be a single value");
    }
    return value.toString();
  }

  private static String addresses(Object value) {
    Stream<Object> all = value instanceof JsonArray list ? list.stream() : Stream.of(value);
    return all.map(address -> scalar("coordinators", address)).collect(Collectors.joining(","));
  }

  private static Map<String, String> labels(Object value) {
    if (!(value instanceof JsonObject labels)) {
      throw unusable("labels", "must be an object, such as {\"gpu\": \"yes\"}");
    }
    return labels.fieldNames().stream()
        .collect(
            Collectors.toMap(
                name -> name, name -> scalar("labels." + name, labels.getValue(name))));
  }

  private static String readKey(String file) {
    try {
      String key = Files.readString(Path.of(file)).replace("\uFEFF", "").strip();
      if (key.isEmpty()) {
        throw unusable("keyFile", "names the empty file '" + file + "'");
      }
      return key;
    } catch (IOException e) {
      throw unusable("keyFile", "names '%s', which cannot be read as UTF-8: %s".formatted(file, e));
    }
  }

  private static IllegalArgumentException unusable(String name, String problem) {
    return new IllegalArgumentException(
        "the setting %s.%s of the verticle %s".formatted(SECTION, name, problem));
  }
}
