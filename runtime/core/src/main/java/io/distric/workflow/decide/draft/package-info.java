/**
 * The means by which a decision reads and changes instances. Decides nothing about workflows
 * itself.
 *
 * <p>A {@code Decision} collects the changes of one command. An {@code InstanceDraft} and its
 * {@code StepDraft}s have a named method for each change of an instance; {@code Phase} lists the
 * transitions between phases. {@code Growth} and {@code EntryBudget} limit the work of one log
 * entry.
 *
 * <p>A draft never changes the state. An instance starts, stops or continues another one through a
 * {@code FollowUp}, which becomes a decision of its own in the same log entry.
 */
@NullMarked
package io.distric.workflow.decide.draft;

import org.jspecify.annotations.NullMarked;
