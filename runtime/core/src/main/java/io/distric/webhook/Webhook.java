package io.distric.webhook;

import io.distric.api.EventTypes;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A URL that receives events.
 *
 * @param url the URL, which can contain secrets
 * @param secret secret that signs the requests, see {@link WebhookSecret}
 * @param from cursor of the first event
 * @param createdAt time of its creation in milliseconds since the epoch
 * @param createdBy name of the client that created it
 */
public record Webhook(
    String id,
    String url,
    EventTypes types,
    WebhookSecret secret,
    String from,
    long createdAt,
    String createdBy) {

  /** The keys of webhooks in the values of the cluster begin with this text. */
  private static final String KEY = "webhook/";

  private static final int FORMAT = 1;

  /** Returns the key under which the cluster stores a webhook. */
  public static String key(String id) {
    return KEY + id;
  }

  /** Reads all webhooks, by their ids. */
  public static SortedMap<String, Webhook> all(SortedMap<String, byte[]> values) {
    SortedMap<String, Webhook> all = new TreeMap<>();
    for (Map.Entry<String, byte[]> value :
        values.subMap(KEY, KEY + Character.MAX_VALUE).entrySet()) {
      String id = value.getKey().substring(KEY.length());
      all.put(id, read(id, value.getValue()));
    }
    return all;
  }

  private static Webhook read(String id, byte[] value) {
    WireReader in = new WireReader(value);
    int format = in.u8();
    if (format != FORMAT) {
      throw in.unknown("webhook format " + format);
    }
    return new Webhook(
        id,
        in.text(),
        EventTypes.stored(in.text()),
        new WebhookSecret(in.text()),
        in.text(),
        in.signed(),
        in.text());
  }

  /** Returns the value that the cluster stores. */
  public byte[] toBytes() {
    WireWriter out = new WireWriter(256);
    out.u8(FORMAT);
    out.text(url);
    out.text(types.toString());
    out.text(secret.text());
    out.text(from);
    out.signed(createdAt);
    out.text(createdBy);
    return out.toByteArray();
  }

  /** Returns the beginning of the URL, see {@link #withoutSecrets}. */
  public String shownUrl() {
    return withoutSecrets(url);
  }

  /** Shortens all URLs in a text to their host, because the rest can contain secrets. */
  static String withoutSecrets(String text) {
    return text.replaceAll("(?i)(https?://)[^\\s/?#]*@", "$1")
        .replaceAll("(?i)(https?://[^\\s/?#]*)[/?#]\\S+", "$1/…");
  }
}
