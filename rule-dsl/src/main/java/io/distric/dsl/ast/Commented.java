package io.distric.dsl.ast;

import io.distric.dsl.source.Span;

/**
 * A declaration that can have comments.
 *
 * @param <T> the type of the declaration itself
 */
public sealed interface Commented<T extends Commented<T>>
    permits Chain,
        Configured,
        Decision,
        Macro,
        Rule,
        Schedule,
        Schema,
        Table,
        Test,
        TrainedModel,
        Workflow {

  Comments comments();

  /** Returns a copy with other comments. */
  T withComments(Comments others);

  /** Position in the source. */
  Span span();
}
