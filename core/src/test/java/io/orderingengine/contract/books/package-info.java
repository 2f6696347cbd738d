/**
 * Tests that compare the engine's histories, totals and statements with independently kept books.
 * The books follow the public Javadoc, and are computed only from the calls that the tests make.
 */
package io.orderingengine.contract.books;
