/**
 * The rules for instances that have started below engine level 8, and so have no record of their
 * effects. They infer the effects from the steps. Before a retry or a move, they derive a record if
 * the effects are certain.
 *
 * <p>This package is closed. Logs of released versions need its decisions unchanged, and new
 * features do not go here. Its only public class is {@code LegacyRules}. {@code EntryProcessor}
 * names it once; all other code reaches it through {@code EffectRules}, and through the follow-ups
 * that these rules plan.
 */
@NullMarked
package io.distric.workflow.decide.legacy;

import org.jspecify.annotations.NullMarked;
