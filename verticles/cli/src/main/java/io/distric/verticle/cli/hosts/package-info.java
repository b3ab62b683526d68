/**
 * Writes the keys, certificates and configuration of the hosts of a cluster: {@code distric cluster
 * init}, and the commands that add hosts and renew certificates. They work on files, and call no
 * node.
 */
@NullMarked
package io.distric.verticle.cli.hosts;

import org.jspecify.annotations.NullMarked;
