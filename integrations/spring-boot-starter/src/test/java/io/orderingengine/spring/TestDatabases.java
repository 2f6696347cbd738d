package io.orderingengine.spring;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** Creates empty H2 databases and entity manager factories. */
final class TestDatabases {
  private TestDatabases() {}

  /** Returns a pool with autoCommit off, which discards whatever nobody commits. */
  static HikariDataSource pool() {
    String name = "starter_" + UUID.randomUUID().toString().replace("-", "");
    var pool = new HikariDataSource();
    pool.setAutoCommit(false);
    pool.setConnectionTimeout(5_000);
    pool.setJdbcUrl("jdbc:h2:mem:" + name);
    return pool;
  }

  static LocalContainerEntityManagerFactoryBean entities(DataSource database, Class<?>... types) {
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(database);
    factory.setManagedTypes(
        PersistenceManagedTypes.of(Stream.of(types).map(Class::getName).toArray(String[]::new)));
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.setJpaPropertyMap(
        Map.of(
            "hibernate.hbm2ddl.auto",
            "update",
            "hibernate.physical_naming_strategy",
            "org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl"));
    return factory;
  }

  static long count(DataSource database, String table) {
    return new JdbcTemplate(database).queryForList("SELECT id FROM " + table).size();
  }
}
