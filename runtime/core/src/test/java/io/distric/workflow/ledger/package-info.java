/**
 * Checks the effects of workflows against a ledger, as a payment provider keeps one.
 *
 * <p>A {@link io.distric.workflow.ledger.Story} runs one instance of a random workflow with faults
 * and repairs. The ledger sees only what a provider and an operator see, and knows the workflow
 * from its generator. It never reads the state or the plans of the engine.
 */
@NullMarked
package io.distric.workflow.ledger;

import org.jspecify.annotations.NullMarked;
