/**
 * Pins the decisions and snapshots of a released engine level, for stories that use every command.
 * The hashes depend on the stories, so the workflows and the random choices here must not change.
 */
@NullMarked
package io.distric.workflow.pinned;

import org.jspecify.annotations.NullMarked;
