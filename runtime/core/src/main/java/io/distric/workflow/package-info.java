/**
 * The workflow engine: a deterministic state machine, replicated by a log. This package has the
 * facade, {@code PartitionEngine}, and the queries. An <i>instance</i> is one run of a workflow.
 *
 * <p>The subpackages are layers, from the highest to the lowest: {@code decide} processes commands,
 * {@code state} holds the instances and all other replicated data, {@code plan} compiles workflows,
 * and {@code outcome} has the results. Each uses only lower ones, and none uses this package.
 */
@NullMarked
package io.distric.workflow;

import org.jspecify.annotations.NullMarked;
