package io.distric.dsl.match;

import io.distric.dsl.ast.Sender;
import io.distric.dsl.window.Facts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages and keeps the fields that rules need. Confined to one thread; the content is valid
 * until the next message is read.
 */
public interface MessageView {

  /**
   * Reads and validates a JSON object in UTF-8, including the fields that no rule reads.
   *
   * @param bytes contains the message; must not change until the next message is read
   * @param offset position of the first byte
   * @param length number of bytes
   * @param now time of the message in milliseconds since the epoch
   * @param type declared type of the message, which determines its schema
   * @throws MalformedMessage if the message is invalid; contains the position
   */
  void readJson(byte[] bytes, int offset, int length, long now, @Nullable String type)
      throws MalformedMessage;

  /**
   * Like {@link #readJson}, for a message that has its id from elsewhere. Its field {@code
   * message_id} can have any value, so {@link #messageId} must not be called.
   */
  void readData(byte[] bytes, int offset, int length, long now, @Nullable String type)
      throws MalformedMessage;

  /**
   * Sets the endpoint for which {@code from_endpoint} is true, as a sender without roles. Call it
   * after the message is read.
   *
   * @param name the endpoint that has verified the message, or null
   */
  default void setEndpoint(@Nullable String name) {
    setSender(Sender.ofEndpoint(name));
  }

  /**
   * Sets the sender for {@code from_endpoint}, {@code from_role} and {@code from_workflow}. Call it
   * after the message is read. Without it, they are false.
   */
  void setSender(Sender sender);

  /**
   * Sets the values of windows and the rows of live tables for the rules. Call it after the message
   * is read. Without it, they are missing.
   */
  void setFacts(Facts facts);

  /**
   * Copies the fields of the message. Call it after the message is read, and before windows or
   * rules use it. The bytes of the message must not change while the copy is in use.
   */
  SavedMessage save();

  /**
   * Continues with a message as if it had just been read.
   *
   * @param message a result of {@link #save} of any view of the same matcher
   * @param now time of the message in milliseconds since the epoch
   * @throws IllegalArgumentException if a view of another matcher has saved the message
   */
  void restore(SavedMessage message, long now);

  /**
   * Returns the fields that violate the schema of the message. {@link Matcher#match} finds them.
   */
  List<Violation> violations();

  /**
   * Returns the name of the message's schema, or null. {@link Matcher#match} selects it, unless no
   * part of the model depends on it.
   */
  @Nullable String schema();

  /**
   * Returns the names of all declarations {@code message} to which the message belongs, followed by
   * its schema and its declared type. {@link Matcher#match} selects them.
   */
  List<String> schemas();

  /**
   * Returns whether the message has a schema only in addition to a declaration {@code message}
   * whose {@code match} is true, or a declared type only in addition to any such declaration. A
   * {@code stop} of a rule on such a schema skips only the rules on that schema. Call it after
   * {@link Matcher#match}.
   */
  boolean isSecondary(@Nullable String name);

  /**
   * Returns whether the message violates its declaration, or has a value that a window or rule
   * cannot judge. No rule matches it then, and {@link #violations} has the wrong fields. Call it
   * after {@link Matcher#match}.
   */
  boolean isRefused();

  /**
   * Names fields that do not cause a refusal, such as those that rules have removed from a stored
   * message. Call it after the message is read.
   *
   * @param pointers JSON pointers; the empty one stands for all fields
   */
  void excuse(List<String> pointers);

  /** Frees the values of {@code let} variables. Call it before the view waits for a message. */
  void releaseLets();

  /** Returns the text in the field {@code message_id}, or null if it is missing. */
  @Nullable String messageId();
}
