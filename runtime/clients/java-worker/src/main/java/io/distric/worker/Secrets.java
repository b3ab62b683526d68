package io.distric.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.SecretText;
import io.distric.grpc.v1.TextPart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads secrets from a folder and from variables. Its methods can block. Immutable. */
final class Secrets {

  private static final int BYTES_MAX = 64 << 10;

  private final @Nullable Path folder;
  private final Map<String, String> variables;

  Secrets(@Nullable Path folder, Map<String, String> variables) {
    this.folder = folder;
    this.variables = Map.copyOf(variables);
  }

  /**
   * Returns the current values of all secrets in some texts, by name.
   *
   * @throws TaskException with the code {@code secret_missing}
   */
  Map<String, String> read(List<SecretText> texts) {
    Map<String, String> values = new LinkedHashMap<>();
    texts.stream()
        .flatMap(text -> text.getPartsList().stream())
        .filter(TextPart::hasSecret)
        .forEach(part -> values.computeIfAbsent(part.getSecret(), this::value));
    return values;
  }

  /** Returns a sentence for each secret that cannot be read, by name. */
  Map<String, String> problems(List<String> names) {
    Map<String, String> problems = new LinkedHashMap<>();
    for (String name : names) {
      try {
        var unused = value(name);
      } catch (TaskException e) {
        problems.put(name, e.getMessage());
      }
    }
    return problems;
  }

  private String value(String name) {
    if (!name.matches("[A-Za-z0-9_.-]{1,128}")) {
      throw missing(name, "has an invalid name");
    }
    String variable = "DISTRIC_SECRET_" + name.toUpperCase(Locale.ROOT).replaceAll("[-.]", "_");
    return inFolder(name)
        .or(() -> Optional.ofNullable(variables.get(variable)))
        .filter(value -> !value.isEmpty())
        .orElseThrow(
            () ->
                missing(
                    name,
                    "is missing on the worker; set %s, or put a file with its name into DISTRIC_SECRETS_DIR"
                        .formatted(variable)));
  }

  private Optional<String> inFolder(String name) {
    if (folder == null) {
      return Optional.empty();
    }
    try (InputStream file = Files.newInputStream(folder.resolve(name))) {
      byte[] bytes = file.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw missing(name, "has more than " + BYTES_MAX + " bytes");
      }
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return Optional.of(text.replaceFirst("\r?\n\\z", "")).filter(value -> !value.isEmpty());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw missing(name, "cannot be read as UTF-8: " + e);
    }
  }

  private static TaskException missing(String name, String problem) {
    return new TaskException("secret_missing", "the secret '" + name + "' " + problem).retryable();
  }

  /** Returns an input with the texts at their pointers. */
  static JsonMap fill(JsonMap input, List<SecretText> texts, Map<String, String> values) {
    Object filled = input;
    for (SecretText text : texts) {
      StringBuilder joined = new StringBuilder();
      for (TextPart part : text.getPartsList()) {
        joined.append(part.hasSecret() ? values.get(part.getSecret()) : part.getText());
      }
      List<String> path = List.of(text.getPointer().split("/", -1));
      filled = put(filled, path.subList(1, path.size()), joined.toString());
    }
    return texts.isEmpty() ? input : Json.parseObject(Json.write(filled));
  }

  private static Object put(@Nullable Object parent, List<String> path, String text) {
    if (path.isEmpty()) {
      return text;
    }
    String name = path.get(0).replace("~1", "/").replace("~0", "~");
    List<String> rest = path.subList(1, path.size());
    if (parent instanceof List<?> items) {
      List<@Nullable Object> copy = new ArrayList<>(items);
      int index = Integer.parseInt(name);
      copy.set(index, put(copy.get(index), rest, text));
      return copy;
    }
    if (parent instanceof Map<?, ?> fields) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>(fields);
      copy.put(name, put(copy.get(name), rest, text));
      return copy;
    }
    throw new TaskException("bad_input", "the input has no place '" + name + "' for a secret");
  }
}
