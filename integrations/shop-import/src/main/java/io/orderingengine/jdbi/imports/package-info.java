/**
 * Imports the users, balances, coupons, products, orders and payments of an existing shop from its
 * database. Configure a {@link io.orderingengine.jdbi.imports.ShopImport}, perform a dry run,
 * resolve the problems that block the copy, and then copy the data into an empty store.
 *
 * <pre>{@code
 * ShopImport source = ShopImport.from(oldDatabase).decimals(2).shipped("DELIVERED");
 * ImportReport report = source.check(); // writes nothing
 * System.out.println(report);
 * if (report.isReady()) {
 *   source.copyTo(store);
 * }
 * }</pre>
 */
@NullMarked
package io.orderingengine.jdbi.imports;

import org.jspecify.annotations.NullMarked;
