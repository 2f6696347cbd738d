/**
 * Independent books of random orders, which the histories, totals and statements must match. The
 * books follow the public Javadoc, and are kept from the calls alone.
 */
package io.orderingengine.contract.books;
