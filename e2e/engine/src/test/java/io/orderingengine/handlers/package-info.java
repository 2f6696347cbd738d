/** A seeded simulation of faulty refund handlers, checked against independent payment records. */
package io.orderingengine.handlers;
