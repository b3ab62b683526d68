/**
 * An index of rule conditions: finds the rules that a message matches without testing all of them.
 * Rules are represented by numbers. {@link io.distric.dsl.match.index.RuleIndex} is the entry
 * point.
 *
 * <p>Terms of this package:
 *
 * <ul>
 *   <li>A <i>slot</i> is the numbered position where the decoder stores the value of a message
 *       field.
 *   <li>A <i>literal</i> is a test of one slot with constants, such as {@code amount > 100}.
 *   <li>A <i>row</i> is a list of literals that must all be true. A rule has a row for each
 *       alternative of its condition.
 *   <li>A <i>choice</i> is an {@code or} inside a row: one of its alternatives must be true.
 *   <li>A <i>fact</i> is a bit that tells whether a literal is true for the current message.
 *   <li>A <i>hook</i> is the fact by which a row is found: other facts are only checked if it is
 *       true.
 *   <li>A <i>code</i> is a number for a constant, so that equality tests compare ints.
 * </ul>
 *
 * <p>Rows with equality tests are in hash tables ({@code HashIndex}). Other rows are either
 * filtered together by bitsets ({@code RowGroup}), or found by the fact of their most selective
 * literal ({@code FactIndex}). {@code FactPrograms} checks their choices.
 */
@NullMarked
package io.distric.dsl.match.index;

import org.jspecify.annotations.NullMarked;
