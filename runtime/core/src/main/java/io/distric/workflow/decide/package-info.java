/**
 * Decides what the commands of a log entry change. This package has the processors of the commands,
 * which call the packages below. Each of those decides about one subject; {@code repair} also
 * processes its own two commands.
 *
 * <p>{@code EntryProcessor} passes each command to its processor, which collects the changes in a
 * {@code Decision}. {@code DecisionRunner} applies the decision, and then its follow-ups. If an
 * exception occurs, the decision is dropped. The command is then rejected, or its instance fails.
 *
 * <p>These rules hold here and in all packages below:
 *
 * <ul>
 *   <li>A decision depends only on the log entry and the state, so all replicas decide alike.
 *   <li>A released engine level never decides in another way. A change asks for an {@code
 *       EngineFeature} of the next level.
 *   <li>A package uses only those of lower layers. From the highest to the lowest, the layers are:
 *       {@code starts} and {@code repair}; {@code signals}, {@code pauses} and {@code legacy};
 *       {@code flow}; {@code effects} and {@code guards}; {@code values}; {@code draft}.
 * </ul>
 *
 * <p>The code uses these words:
 *
 * <ul>
 *   <li>An <i>instance</i> is one run of a workflow. Each element of a {@code foreach}, round of a
 *       {@code repeat}, child workflow, and <i>block</i> (the steps after {@code wait … while})
 *       runs as a <i>nested</i> instance of an <i>outer</i> one.
 *   <li>A <i>plan</i> is a compiled workflow. It has a <i>node</i> for each step, whose position is
 *       its <i>ordinal</i>. The <i>header</i> has the constant properties of an instance.
 *   <li>A <i>task</i> is a step that a worker runs, in one or more <i>attempts</i>. Its
 *       <i>effect</i> is what it does to another system. The <i>record</i> of an instance lists
 *       these effects.
 *   <li>A <i>dead letter</i> is an instance that has failed. A <i>move</i> gives an instance
 *       another version of its workflow.
 *   <li>A <i>held</i> instance is a nested one that has completed, and stays for a later undo. Only
 *       instances without a record are held.
 *   <li>A <i>follow-up</i> is a further decision that a decision plans for the same log entry. A
 *       <i>turn</i> says whether work happens in this entry or a later one.
 * </ul>
 */
@NullMarked
package io.distric.workflow.decide;

import org.jspecify.annotations.NullMarked;
