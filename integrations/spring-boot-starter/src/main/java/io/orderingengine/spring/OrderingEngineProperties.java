package io.orderingengine.spring;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.orderingengine.jdbi.Schema;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.unit.DataSize;

/**
 * The configuration properties of the engine.
 *
 * @param schema Schema action to run at startup.
 * @param tablePrefix Prefix of all table names.
 * @param foreignKeys Whether tables are created and validated with foreign keys.
 * @param primaryDataSource Lookup key of the primary database, if the DataSource is an
 *     AbstractRoutingDataSource over a primary and its replicas; "default" for its default target.
 * @param sameForAllThreads Whether the DataSource gives every thread the same data, although the
 *     engine does not know its class.
 * @param allowSeparateCommits Whether the application starts although the engine does not join its
 *     transactions, so that an order survives a rollback.
 * @param allowBinaryColumns Existing columns, each as table.column, in which entities may store the
 *     engine's ids or money as bytes.
 * @param reserveConnections Whether the store reserves up to two connections from the pool.
 * @param switchMultiQueries Whether the store may allow multi-statement queries on a MySQL
 *     connection while its own statements run.
 * @param events Switches the transactional outbox on for all applications of the shop; with false,
 *     this application delivers no events. By default, an OrderingEventHandler bean switches it on,
 *     and other applications follow the shop.
 * @param sharedRefunds Whether refunds of new orders are split proportionally between the balance
 *     and provider payments. By default provider payments are refunded first.
 * @param bestSellers Switches the counting for catalog().bestSellers() on for all applications of
 *     the shop. By default, the application follows the shop.
 * @param commandTimeout How long a command may wait in the queue and for locked rows.
 * @param lockTimeout How long a command inside a transaction may wait for locked rows, by default
 *     the command timeout. Outside transactions, the lock wait of each attempt, by default 250 ms.
 * @param answerTimeout How long the store waits for the database's response to one round trip.
 * @param outcomeTimeout How long the store tries to determine whether a commit took effect after
 *     its response was lost.
 * @param unpaidOrdersExpireAfter How long a placed order may stay unpaid.
 * @param openPaymentGracePeriod How long an overdue order is kept while its open payments cannot be
 *     closed.
 * @param jobs Whether this application runs the background jobs: cancelling expired unpaid orders,
 *     closing open payments, delivering events, sending refunds and deleting old idempotency keys.
 * @param forgetKeysAfter Age at which idempotency keys are deleted. By default they are never
 *     deleted.
 * @param problemDetails Whether the engine's rejections and exceptions are returned as problem
 *     details (RFC 9457).
 * @param maxCartSize Maximum size of a request body that contains checkout items, on Spring MVC.
 */
@ConfigurationProperties("ordering-engine")
record OrderingEngineProperties(
    @DefaultValue("migrate") SchemaAction schema,
    @DefaultValue("ordering_") String tablePrefix,
    @DefaultValue("true") boolean foreignKeys,
    @Nullable String primaryDataSource,
    @DefaultValue("false") boolean sameForAllThreads,
    @DefaultValue("false") boolean allowSeparateCommits,
    @DefaultValue List<String> allowBinaryColumns,
    @DefaultValue("true") boolean reserveConnections,
    @DefaultValue("true") boolean switchMultiQueries,
    @Nullable Boolean events,
    @DefaultValue("false") boolean sharedRefunds,
    @Nullable Boolean bestSellers,
    @DefaultValue("10s") @DurationUnit(SECONDS) Duration commandTimeout,
    @DurationUnit(SECONDS) @Nullable Duration lockTimeout,
    @DefaultValue("30s") @DurationUnit(SECONDS) Duration answerTimeout,
    @DefaultValue("30s") @DurationUnit(SECONDS) Duration outcomeTimeout,
    @DefaultValue("30m") @DurationUnit(SECONDS) Duration unpaidOrdersExpireAfter,
    @DefaultValue("1d") @DurationUnit(SECONDS) Duration openPaymentGracePeriod,
    @DefaultValue("true") boolean jobs,
    @DurationUnit(SECONDS) @Nullable Duration forgetKeysAfter,
    @DefaultValue("true") boolean problemDetails,
    @DefaultValue("1MB") DataSize maxCartSize) {
  OrderingEngineProperties {
    if (forgetKeysAfter != null && forgetKeysAfter.compareTo(Duration.ZERO) <= 0) {
      throw new IllegalArgumentException(
          "ordering-engine.forget-keys-after must be positive, but was " + forgetKeysAfter);
    }
  }

  void runSchemaAction(DataSource database) {
    Schema tables = Schema.in(database).tablePrefix(tablePrefix);
    schema.run(foreignKeys ? tables : tables.withoutForeignKeys());
  }
}
