package io.distric.dsl.read.dmn;

/**
 * Why a decision fails for a message.
 *
 * @param isRestriction whether a value is not in its list of allowed values
 */
record FaultReason(String text, boolean isRestriction) {}
