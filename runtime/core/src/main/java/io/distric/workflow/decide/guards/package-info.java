/**
 * Decides who may start, signal, answer, retry, move or cancel an instance. A <i>guard</i> is a
 * wait with {@code roles} or {@code separate} (an <i>approval</i>), or a list of roles in {@code
 * allow}.
 *
 * <p>An operation can weaken an approval, skip it, or change the approved values. It then counts as
 * an answer to that approval. Its sender needs the roles for that answer, and the audit log gets a
 * record. A check returns a {@code Verdict}, and its caller carries out the operation.
 */
@NullMarked
package io.distric.workflow.decide.guards;

import org.jspecify.annotations.NullMarked;
