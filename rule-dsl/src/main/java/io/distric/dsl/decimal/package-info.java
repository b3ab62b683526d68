/** Division and square roots with 34 digits. Depends only on the JDK. */
@NullMarked
package io.distric.dsl.decimal;

import org.jspecify.annotations.NullMarked;
