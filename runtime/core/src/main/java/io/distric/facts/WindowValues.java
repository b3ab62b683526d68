package io.distric.facts;

import java.util.List;

/**
 * The values that windows return for a message.
 *
 * @param sequence position of the message among all counted ones, from 1; a repeated message has
 *     that of its first copy; 0: the message was not counted
 * @param results encoded values, one for each access of the message
 * @param conflict whether another message has used the id; then there are no results
 */
public record WindowValues(long sequence, List<byte[]> results, boolean conflict) {

  static final WindowValues CONFLICT = new WindowValues(0, List.of(), true);
}
