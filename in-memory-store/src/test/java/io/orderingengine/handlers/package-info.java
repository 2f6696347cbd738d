/** A seeded simulation of refund handlers that misbehave, against independent books. */
package io.orderingengine.handlers;
