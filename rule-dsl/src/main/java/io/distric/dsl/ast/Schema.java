package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;

/**
 * Declares the fields of a type of message.
 *
 * @param name unique in a catalog
 * @param isMessage whether this is a declaration {@code message}, whose fields are always enforced
 * @param match condition that selects the schema for messages that declare no type
 * @param key path of the field with the partition key. It has no effect in this release: nodes use
 *     the key that the sender gives
 * @param subject path of the field that identifies the person whom a message is about
 */
public record Schema(
    String name,
    boolean isMessage,
    List<Field> fields,
    Optional<Expr> match,
    Optional<Expr.Path> key,
    Optional<Expr.Path> subject,
    Comments comments,
    Span span)
    implements Commented<Schema> {

  /** The word that names the {@link #subject}, in all forms of the language. */
  public static final String SUBJECT = "subject";

  /** The keyword of a schema that {@link #isMessage}, and its key in YAML and JSON. */
  public static final String MESSAGE = "message";

  public Schema {
    fields = List.copyOf(fields);
  }

  /** Describes the values of a type, such as "a whole number". */
  public static String words(Type type) {
    return switch (type) {
      case Type.Scalar scalar ->
          switch (scalar) {
            case STRING -> "a text";
            case INT -> "a whole number";
            case DECIMAL -> "a number";
            case BOOLEAN -> "true or false";
            case TIMESTAMP -> "a timestamp such as 2026-01-15T12:00:00Z";
            case DURATION -> "a duration such as 30s";
            case ANY -> "anything";
          };
      case Type.Enumeration(var texts) -> "one of " + String.join(", ", texts);
      case Type.ListType _ -> "a list";
      case Type.MapType _, Type.ObjectType _ -> "an object";
    };
  }

  /** Returns a copy with another {@link #match}. */
  public Schema withMatch(Optional<Expr> condition) {
    return new Schema(name, isMessage, fields, condition, key, subject, comments, span);
  }

  @Override
  public Schema withComments(Comments others) {
    return new Schema(name, isMessage, fields, match, key, subject, others, span);
  }

  /**
   * A field of a schema, or a parameter of a workflow.
   *
   * @param optional whether the field may be missing
   * @param fallback value of a missing field
   */
  public record Field(String name, Type type, boolean optional, Optional<Expr> fallback) {}

  /** The type of a field. */
  public sealed interface Type {
    /** Types without parts. */
    enum Scalar implements Type {
      STRING,
      /** Whole number. */
      INT,
      /** Exact decimal. */
      DECIMAL,
      /** True or false. */
      BOOLEAN,
      /** Point in time; an ISO 8601 text in JSON. */
      TIMESTAMP,
      DURATION,
      ANY
    }

    /**
     * An enumeration of texts.
     *
     * @param values the possible values, in order
     */
    record Enumeration(List<String> values) implements Type {
      public Enumeration {
        values = List.copyOf(values);
      }
    }

    /** A list. */
    record ListType(Type element) implements Type {}

    /** A map with texts as keys. */
    record MapType(Type value) implements Type {}

    /** An object. */
    record ObjectType(List<Field> fields) implements Type {
      public ObjectType {
        fields = List.copyOf(fields);
      }
    }
  }
}
