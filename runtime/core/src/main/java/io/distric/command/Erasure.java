package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An entry of the list of erasures. It selects data by a value, but has only a keyed hash of this
 * value. Each entry has its own key, so it also applies to a restored copy of the cluster.
 *
 * @param id id of the bulk action
 * @param name the name of the label, the workflow of the business key, or the client of the
 *     message; empty for a subject, and for a message of any client
 * @param key random key of the hash
 * @param time the entry covers only data up to this engine time, in milliseconds since the epoch
 * @param hints the stored form of {@code ErasureHints}, or an empty text
 */
public record Erasure(
    String id, Kind kind, String name, String key, String hash, long time, String hints) {

  private static final String ALGORITHM = "HmacSHA256";
  private static final int HASH_BYTES = 16;

  /** A search hashes a value of each record, and creating a MAC takes longer than using it. */
  private static final ThreadLocal<Mac> MAC = ThreadLocal.withInitial(Erasure::newMac);

  /** The kinds of selectors. Logs, snapshots and backups contain their words. */
  public enum Kind {
    LABEL,
    BUSINESS_KEY,
    MESSAGE,
    SUBJECT;

    /** Returns the name in the API, such as {@code business_key}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the entry for a value. The key must be random, and not empty. */
  public static Erasure of(String id, Kind kind, String name, String value, String key, long time) {
    return new Erasure(id, kind, name, key, hash(key, value), time, "");
  }

  /** Returns a copy with other hints. */
  public Erasure withHints(String others) {
    return new Erasure(id, kind, name, key, hash, time, others);
  }

  /** Returns whether the entry was made for a value. */
  public boolean hasValue(String value) {
    return hash.equals(hash(key, value));
  }

  /** Returns whether the entry selects one of some labels. */
  public boolean selects(Labels labels) {
    String value = kind == Kind.LABEL ? labels.values().get(name) : null;
    return value != null && hasValue(value);
  }

  /** Returns whether the entry selects a business key of a workflow. */
  public boolean selectsKey(String workflow, String businessKey) {
    return kind == Kind.BUSINESS_KEY && name.equals(workflow) && hasValue(businessKey);
  }

  /** Returns whether the entry selects the message of a client. */
  public boolean selectsMessage(String client, String messageId) {
    return kind == Kind.MESSAGE && (name.isEmpty() || name.equals(client)) && hasValue(messageId);
  }

  private static String hash(String key, String value) {
    try {
      Mac mac = MAC.get();
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
      byte[] hash = mac.doFinal(value.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException(ALGORITHM + " takes each key", e);
    }
  }

  private static Mac newMac() {
    try {
      return Mac.getInstance(ALGORITHM);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("each Java runtime has " + ALGORITHM, e);
    }
  }

  public void writeTo(WireWriter out) {
    out.text(id);
    out.text(kind.word());
    out.text(name);
    out.text(key);
    out.text(hash);
    out.signed(time);
    out.text(hints);
  }

  /** Reads an entry that {@link #writeTo} has written. */
  public static Erasure readFrom(WireReader in) {
    String id = in.text();
    String word = in.text();
    Kind kind =
        Arrays.stream(Kind.values())
            .filter(it -> it.word().equals(word))
            .findFirst()
            .orElseThrow(() -> in.unknown("erasure by " + word));
    return new Erasure(id, kind, in.text(), in.text(), in.text(), in.signed(), in.text());
  }
}
