/** The task {@code sql.query}, which uses PostgreSQL through JDBC. An optional task plugin. */
@NullMarked
package io.distric.sql;

import org.jspecify.annotations.NullMarked;
