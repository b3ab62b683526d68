package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The outputs of a rule, or the default of a table.
 *
 * @param skipped the positions of the outputs that give no value, not even null
 * @param faults the conditions under which the values do not fit the outputs, with their reasons;
 *     read them with {@code TableOutputs.faults}
 */
record Outcome(List<Term> values, Set<Integer> skipped, Map<Expr, FaultReason> faults) {}
