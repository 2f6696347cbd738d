/**
 * Transaction handling, for both the store's own transactions and the application's transactions
 * that commands join.
 */
@NullMarked
package io.orderingengine.jdbi.transaction;

import org.jspecify.annotations.NullMarked;
