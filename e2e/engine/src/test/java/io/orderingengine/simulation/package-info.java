/** Deterministic simulations that run the engine with virtual time and a seeded scheduler. */
package io.orderingengine.simulation;
