/**
 * What a partition remembers about messages: their ids and receipts, the positions in brokers, the
 * planned times of schedules, cooldowns, and the signals of rules that have not reached an
 * instance.
 *
 * <p>These parts change in the same log entry as the instances. So a message that is repeated while
 * its id is remembered has no second effect.
 */
@NullMarked
package io.distric.workflow.state.messages;

import org.jspecify.annotations.NullMarked;
