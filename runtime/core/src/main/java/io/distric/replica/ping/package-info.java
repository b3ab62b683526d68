/**
 * Finds and replaces dead connections of the replicated logs, and asks members about a silent
 * leader.
 *
 * <p>Ratis only connects again after an error. If a firewall has forgotten a connection, or the
 * machine of a member has vanished, there is no error for up to 15 minutes.
 */
@NullMarked
package io.distric.replica.ping;

import org.jspecify.annotations.NullMarked;
