/** One order that is edited, in an engine and in a reference model with its own books. */
package io.orderingengine.contract.edit;
