/** The verticles of a shop and of its warehouse, which run on two hosts. */
@NullMarked
package shop;

import org.jspecify.annotations.NullMarked;
