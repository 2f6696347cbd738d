/** Model-based tests, which compare the engine with a simple reference model on random calls. */
package io.orderingengine.contract.model;
