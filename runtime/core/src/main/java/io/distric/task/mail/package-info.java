/**
 * The rules of the task {@code smtp.send}. The server supplies its {@link
 * io.distric.task.mail.MailTransport}.
 */
@NullMarked
package io.distric.task.mail;

import org.jspecify.annotations.NullMarked;
