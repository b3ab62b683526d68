/**
 * Erases the data of a person or a message on all coordinators, and in restored backups. {@code
 * io.distric.erasure} finds the data; this package has the route, the stored progress and the jobs.
 *
 * <p>{@code ErasureActions} stores the order. On the leader, {@code ErasureRunner} searches,
 * cancels open instances and hides the data, and {@code ErasureUpkeep} removes old erasures. On
 * each coordinator, {@code ErasureConfirmer} confirms that the disk has none of the data. {@code
 * ErasureUpload} copies each erasure to the backup target, so that {@link
 * io.distric.verticle.erasure.RestoredErasures} can apply it to an older backup. The routes of
 * {@code bulk} list, show and stop erasures.
 *
 * <p>These rules always hold:
 *
 * <ul>
 *   <li>An order has a keyed hash in place of the value. Its audit records have neither.
 *   <li>A dry run erases nothing, and cancels nothing.
 *   <li>A client can stop an erasure only before it hides data.
 *   <li>An instance is hidden only after its end, because an undo needs its data. Only a restore
 *       ends open instances without their undos.
 *   <li>The hashes of the found ids are in {@code StoredIds} before their data is hidden.
 *   <li>Each step can be repeated. A new leader searches again, and finds the rest.
 *   <li>An erasure that has hidden data completes only when each current coordinator has confirmed
 *       it.
 * </ul>
 */
@NullMarked
package io.distric.verticle.erasure;

import org.jspecify.annotations.NullMarked;
