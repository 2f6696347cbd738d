/** The tests of the engine that need only the in-memory store. */
package io.orderingengine.engine;
