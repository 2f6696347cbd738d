/**
 * A store for H2, PostgreSQL, MariaDB and MySQL. {@link io.orderingengine.jdbi.Schema} creates and
 * upgrades the tables, and {@link io.orderingengine.jdbi.JdbiStore} reads and writes them through
 * the application's connection pool.
 *
 * <pre>{@code
 * Schema.in(dataSource).migrate();
 * JdbiStore store = JdbiStore.of(dataSource).build();
 * OrderingEngine engine = OrderingEngine.builder().store(store).build();
 * }</pre>
 *
 * <p>To run commands inside your own transactions, see {@link
 * io.orderingengine.jdbi.JdbiStoreBuilder#joining(io.orderingengine.jdbi.HostConnection)}.
 */
@NullMarked
package io.orderingengine.jdbi;

import org.jspecify.annotations.NullMarked;
