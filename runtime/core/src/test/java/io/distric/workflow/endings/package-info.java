/**
 * Checks how workflows end, against a model of the rules and the books of a partner.
 *
 * <p>A {@link io.distric.workflow.endings.Story} is a workflow with everything that happens to it.
 * A {@link io.distric.workflow.endings.Play} runs it on an engine. The {@link
 * io.distric.workflow.endings.Judge} sees the requests and the events, but never the state or the
 * plans of the engine.
 */
@NullMarked
package io.distric.workflow.endings;

import org.jspecify.annotations.NullMarked;
