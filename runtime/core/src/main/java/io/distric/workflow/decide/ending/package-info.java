/**
 * Ends an instance in three steps. The end travels outwards to its scope, and stops everything in
 * it. When no attempt runs, one verdict marks the undos. The scope closes when these have run.
 */
@NullMarked
package io.distric.workflow.decide.ending;

import org.jspecify.annotations.NullMarked;
