package io.distric.dsl.editor.assist;

/**
 * A proposal of the completion.
 *
 * @param label the text in the list of proposals, which is also used to filter it
 * @param detail a type or a title, or empty
 * @param doc a description in Markdown, or empty
 * @param insert the text to insert, with the tab stops of snippets
 * @param rank proposals with a lower rank come first
 */
public record Proposal(
    String label, Kind kind, String detail, String doc, String insert, int rank) {

  /** The kinds of proposals. */
  public enum Kind {
    KEYWORD,
    /** A word of the language with a template for the following words. */
    SNIPPET,
    OPERATOR,
    FIELD,
    /** A name in scope. */
    VARIABLE,
    FUNCTION,
    CONSTANT,
    /** One of several possible texts. */
    VALUE,
    TYPE,
    SCHEMA,
    RULE,
    WORKFLOW,
    TASK,
    KEY,
    /** A number with its unit. */
    UNIT
  }
}
