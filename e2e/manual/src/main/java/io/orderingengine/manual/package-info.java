/** The tests of the documents, the examples and the demos. */
package io.orderingengine.manual;
