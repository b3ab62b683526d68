/** Reads and writes JSON. Numbers stay exact. */
@NullMarked
package io.distric.client.json;

import org.jspecify.annotations.NullMarked;
