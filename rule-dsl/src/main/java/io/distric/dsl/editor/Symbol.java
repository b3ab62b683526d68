package io.distric.dsl.editor;

import io.distric.dsl.ast.DeclarationKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A declaration in a document.
 *
 * @param detail its title or type, or empty
 * @param whole position of the whole declaration
 * @param parts the declarations inside it, such as the fields of a schema
 */
public record Symbol(
    Kind kind,
    String name,
    String detail,
    TextRange nameRange,
    TextRange whole,
    List<Symbol> parts) {

  public Symbol {
    parts = List.copyOf(parts);
  }

  /** One constant for each {@link DeclarationKind}, and the parts of declarations. */
  public enum Kind {
    SCHEMA,
    /**
     * A field of a schema or window, of the configuration of a workflow, or of an object in them.
     */
    FIELD,
    CONSTANT,
    LIST,
    TABLE,
    MACRO,
    PARAMETER,
    RULE,
    LET,
    CHAIN,
    WORKFLOW,
    /** A parameter of a workflow. */
    INPUT,
    /** A step of a workflow. */
    STEP,
    /** The name of the current element in a {@code foreach}. */
    ELEMENT,
    SCHEDULE,
    TEST,
    ENDPOINT,
    CONNECTION,
    WINDOW,
    DECISION,
    MODEL;

    public static Kind of(DeclarationKind kind) {
      return valueOf(kind.name());
    }

    /** The name of this kind in messages. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Finds a part by its kind and name. */
  public Optional<Symbol> part(Kind wanted, String called) {
    return parts.stream().filter(p -> p.kind() == wanted && p.name().equals(called)).findFirst();
  }
}
