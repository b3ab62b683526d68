/**
 * Helps the author at the cursor, with completion and hovers. It uses the documents and names of
 * {@link io.distric.dsl.editor}, which does not depend on it. The package does no I/O.
 */
@NullMarked
package io.distric.dsl.editor.assist;

import org.jspecify.annotations.NullMarked;
