/**
 * Tries every short sequence of steps on one small order.
 *
 * <p>A step changes the world first: the {@code Warehouse}, the {@code Provider}, and the {@code
 * Bill} that the customer has agreed to. The {@code Clerk} records the change in the engine at
 * once, or after other steps. In each state, the {@code Shopkeeper} compares the engine with the
 * world, and the {@code WayOut} ends the order with documented calls. An outstanding amount is
 * unfinished: the way out must end it without a payment, by a write-off and by collecting.
 */
package io.orderingengine.explorer;
