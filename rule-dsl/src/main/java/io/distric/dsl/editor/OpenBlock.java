package io.distric.dsl.editor;

import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.read.Lexeme;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A block or bracket that is open at the current position of a {@link DocumentScanner}. The
 * outermost block is the file. Confined to its scan.
 */
public final class OpenBlock {

  /** The type of the content. */
  public enum Kind {
    FILE,
    RULE,
    CHAIN,
    STEPS,
    SWITCH,
    TEST,
    /** The body of an endpoint, a connection or a window, whose keyword is the subject. */
    SETTINGS,
    FIELDS,
    OPTIONS,
    PARAMS,
    MAP,
    PARENTHESES,
    MACRO_PARAMETERS,
    BRACKETS,
    /** The element type in {@code list<string>}. */
    ANGLES,
    /** The values in {@code enum("low", "high")}. */
    ENUMERATION,
    /** An expression in a text: <code>"a ${b}"</code>. */
    PART
  }

  /** Begins the subject of the block with a task's parameters. The task type follows. */
  static final String TASK_PARAMS = "task ";

  final Kind kind;

  /**
   * Describes the content further: the id of a workflow, the name of a function, or words such as
   * {@code input} or {@code configuration}. Can be empty.
   */
  final String subject;

  /** The declaration to which names in the block belong. */
  final SymbolBuilder node;

  /** The path before the bracket. It may continue after the bracket. */
  final @Nullable ReferenceBuilder before;

  /**
   * The current clause or key; empty if a new one can begin. In a step, it is also the part that
   * comes next ({@code name}, {@code type}, {@code params}, {@code element}, {@code value}, {@code
   * body}) or the one that has ended ({@code named}, {@code done}).
   */
  String clause = "";

  /** The type of the current step, such as {@code task}, or empty. */
  String step = "";

  /** The current step; null before the first one. */
  @Nullable SymbolBuilder stepSymbol;

  /** The {@code repeat} whose body this is, or null. */
  @Nullable SymbolBuilder loop;

  /** Name of the workflow, task or schema to which the next block in braces belongs. */
  String target = "";

  /** In the parentheses of a list expression, the name before {@code =>}; else empty. */
  String element = "";

  /** The path of the list to which {@link #element} belongs; null if the list is no path. */
  @Nullable ReferenceBuilder list;

  /** The field whose type is being scanned. */
  private @Nullable SymbolBuilder field;

  /** Number of conditional expressions that have a question mark, but no colon yet. */
  int conditionals;

  OpenBlock(Kind kind, String subject, SymbolBuilder node, @Nullable ReferenceBuilder before) {
    this.kind = kind;
    this.subject = subject;
    this.node = node;
    this.before = before;
  }

  /** Whether a block is at the value of the parameter {@code connection} of an HTTP task. */
  public static boolean isConnectionName(Kind kind, String subject, String clause) {
    return kind == Kind.MAP
        && clause.equals(TaskConnection.PARAMETER)
        && subject.startsWith(TASK_PARAMS)
        && TaskConnection.isSupportedBy(subject.substring(TASK_PARAMS.length()));
  }

  /** Whether the content consists of keys with values. */
  boolean hasKeys() {
    return Set.of(Kind.FIELDS, Kind.OPTIONS, Kind.PARAMS, Kind.MAP).contains(kind);
  }

  /** The sign that ends the block; empty for the file. */
  String closer() {
    return switch (kind) {
      case FILE -> "";
      case RULE, CHAIN, STEPS, SWITCH, TEST, SETTINGS, FIELDS, OPTIONS, PARAMS, MAP, PART -> "}";
      case PARENTHESES, MACRO_PARAMETERS, ENUMERATION -> ")";
      case BRACKETS -> "]";
      case ANGLES -> ">";
    };
  }

  void beginField(Symbol.Kind declared, Lexeme name) {
    field = node.part(declared, name);
  }

  /** The field whose type is being scanned, or else the declaration. */
  SymbolBuilder fieldOrNode() {
    return field == null ? node : field;
  }

  /** Whether the next words belong to a type. */
  boolean isType() {
    return (kind == Kind.FIELDS && !clause.equals("=")) || kind == Kind.ANGLES;
  }

  void begin(String word) {
    clause = word;
    target = "";
    conditionals = 0;
  }
}
