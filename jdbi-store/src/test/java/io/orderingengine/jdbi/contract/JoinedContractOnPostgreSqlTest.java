package io.orderingengine.jdbi.contract;

/** Runs the storage tests inside the application's transactions on PostgreSQL. */
class JoinedContractOnPostgreSqlTest extends JoinedContractSuite {
  JoinedContractOnPostgreSqlTest() {
    super(PostgreSqlContractTest.DATABASES);
  }
}
