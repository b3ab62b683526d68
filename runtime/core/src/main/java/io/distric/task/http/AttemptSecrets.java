package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.SecretText;
import io.distric.secret.Mask;
import io.distric.secret.Secrets;
import io.distric.task.PlainJson;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The secrets of one attempt, each of which is read once. Confined to the attempt's thread. */
public final class AttemptSecrets {

  /** A shorter path or query of a secret URL is no credential. */
  private static final int URL_PART_MIN = 12;

  private final Secrets secrets;
  private final String instance;
  private final Map<String, String> values = new LinkedHashMap<>();
  private Mask mask = Mask.NONE;

  /** The secrets in the address of the request. */
  private final SortedMap<String, String> inAddress = new TreeMap<>();

  /**
   * Has read no secret yet.
   *
   * @param instance the only instance that can open its links; empty: those of engine level 12
   */
  public AttemptSecrets(Secrets secrets, String instance) {
    this.instance = instance;
    this.secrets = secrets;
  }

  /** Hides the values that were read so far. */
  public Mask mask() {
    return mask;
  }

  /** Hides another value, such as an access token. */
  void hide(String value) {
    mask = mask.with(value);
  }

  /** Returns the names of the secrets that were read so far. */
  public List<String> names() {
    return List.copyOf(values.keySet());
  }

  /**
   * Parses a JSON object, and puts the secrets into it.
   *
   * @param urls pointers of the texts that are URLs or parts of them
   */
  public Map<String, Object> fill(byte[] json, List<SecretText> texts, Set<String> urls)
      throws UnresolvedException, InterruptedException {
    Map<String, Object> filled;
    try {
      filled = new LinkedHashMap<>(PlainJson.readObject(json));
    } catch (IOException e) {
      throw new UnresolvedException(TaskError.BAD_INPUT, "the input is not a JSON object");
    }
    for (SecretText text : texts) {
      JsonPointer at = JsonPointer.compile(text.pointer());
      if (urls.contains(text.pointer()) && at.tail().matches()) {
        for (String name : text.names()) {
          inAddress.put(name, value(name));
        }
      }
      String key = at.getMatchingProperty();
      filled.put(key, with(filled.get(key), at.tail(), join(text, urls.contains(text.pointer()))));
    }
    return filled;
  }

  /**
   * Returns the seal for the links of a response.
   *
   * @param coversWholeSecrets false if a connection puts its URL back in place of the asterisks
   */
  public LinkSeal links(boolean coversWholeSecrets) {
    return inAddress.isEmpty()
        ? LinkSeal.NONE
        : new LinkSeal(inAddress, instance, coversWholeSecrets);
  }

  /** Reads the secrets that a sealed link names, and returns its seal. */
  LinkSeal ofLink(List<String> names) throws UnresolvedException, InterruptedException {
    for (String name : names) {
      String value = value(name);
      hidePartsOfUrl(value);
      inAddress.put(name, value);
    }
    return links(true);
  }

  /** Returns a text with the values of its secrets. */
  String join(SecretText text, boolean url) throws UnresolvedException, InterruptedException {
    StringBuilder joined = new StringBuilder();
    for (SecretText.Part part : text.parts()) {
      String piece = part.secret() ? value(part.text()) : part.text();
      joined.append(part.secret() && url ? inUrl(joined, piece) : piece);
    }
    return joined.toString();
  }

  private String value(String name) throws UnresolvedException, InterruptedException {
    String value = values.get(name);
    if (value == null) {
      try {
        value = secrets.read(name).orElseThrow(() -> new IOException(secrets.missing(name)));
      } catch (IOException e) {
        throw new UnresolvedException(TaskError.SECRET_MISSING, String.valueOf(e.getMessage()));
      }
      values.put(name, value);
      hide(value);
    }
    return value;
  }

  /** Encodes a value, unless it begins the URL. In the path, it can have several segments. */
  private String inUrl(StringBuilder before, String value) {
    if (before.isEmpty()) {
      hidePartsOfUrl(value);
      return value;
    }
    String encoded = URLEncoder.encode(value, UTF_8).replace("+", "%20");
    return before.indexOf("?") < 0 ? encoded.replace("%2F", "/").replace("%3A", ":") : encoded;
  }

  /** A server sees only the path and the query, and repeats those. */
  private void hidePartsOfUrl(String url) {
    HttpAddress address = HttpAddress.parse(url);
    if (address == null) {
      return;
    }
    List<String> parts = new ArrayList<>();
    parts.add(address.uri().getPath());
    String query = address.uri().getQuery();
    for (String parameter : query == null ? new String[0] : query.split("&", -1)) {
      parts.add(parameter.substring(parameter.indexOf('=') + 1));
    }
    parts.stream().filter(part -> part.length() >= URL_PART_MIN).forEach(this::hide);
  }

  /** Returns a copy of a value with a text at a position. */
  private static Object with(@Nullable Object value, JsonPointer at, String text) {
    if (at.matches()) {
      return text;
    }
    if (value instanceof List<?> list) {
      List<@Nullable Object> copy = new ArrayList<>(list);
      copy.set(at.getMatchingIndex(), with(list.get(at.getMatchingIndex()), at.tail(), text));
      return copy;
    }
    if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>(map);
      copy.put(at.getMatchingProperty(), with(map.get(at.getMatchingProperty()), at.tail(), text));
      return copy;
    }
    throw new IllegalStateException("internal error: the input has no text at " + at);
  }
}
