package io.distric.workflow.plan.text;

import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** Computes a text with values for a built-in task. Immutable. */
public interface TextPlan {

  /** The parameter that {@link #evaluate} computes; null if the text is only checked. */
  @Nullable String parameter();

  /** Returns the text with its escaped values. It is missing if it has a {@link #fault}. */
  Value evaluate(Scope scope, JoinedUrl.Protection protection);

  /** Returns the error message for a value that cannot be inserted, or null. */
  @Nullable String fault(Scope scope, JoinedUrl.Protection protection);
}
