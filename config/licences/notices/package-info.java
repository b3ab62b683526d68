/**
 * Writes the licence notices of the jar and of the optional packages. The build runs these sources
 * directly, so they use only the JDK. The module {@code qa/checks} checks and tests them.
 */
@NullMarked
package notices;

import org.jspecify.annotations.NullMarked;
