package io.distric.api;

/** The reply to a message: a receipt or a problem. */
public sealed interface Reply permits Receipt, Problem {}
