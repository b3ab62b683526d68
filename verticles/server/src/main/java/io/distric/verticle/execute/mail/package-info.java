/** Sends the mails of tasks with the mail client of Vert.x. */
@NullMarked
package io.distric.verticle.execute.mail;

import org.jspecify.annotations.NullMarked;
