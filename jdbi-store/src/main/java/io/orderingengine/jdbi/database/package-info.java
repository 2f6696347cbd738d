/**
 * Database-specific code. Each database has a {@code Database}, an {@code SqlSyntax}, an {@code
 * SqlErrorClassifier} and a {@code MigrationSupport}.
 */
@NullMarked
package io.orderingengine.jdbi.database;

import org.jspecify.annotations.NullMarked;
