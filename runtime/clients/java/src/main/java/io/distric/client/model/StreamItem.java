package io.distric.client.model;

/** An element of an event stream: an event, or the notice that events are missing. */
public sealed interface StreamItem extends View permits Event, Gap {}
