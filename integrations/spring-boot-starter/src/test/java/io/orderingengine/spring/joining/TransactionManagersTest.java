package io.orderingengine.spring.joining;

import static io.orderingengine.spring.joining.Scopes.afterCommit;
import static io.orderingengine.spring.joining.Scopes.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.spring.SpringTransactions;
import io.orderingengine.spring.joining.Setup.Manager;
import io.orderingengine.spring.joining.Setup.Proxies;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.jpa.HibernatePersistenceProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.util.ClassUtils;

/** Tests which transaction managers the typed call and the starter accept. */
@Tag("everything")
final class TransactionManagersTest {
  private static final Setup PLAIN = new Setup(Manager.JDBC, Proxies.NONE, false);

  @Test
  void jtaManagerIsRefusedWithTheRemedy() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SpringTransactions.of(Narayana.manager()))
        .withMessageContaining("joiningJta");
  }

  @Test
  void managerWithoutDataSourceIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SpringTransactions.of(new JpaTransactionManager()))
        .withMessageContaining("has no DataSource");
  }

  @ParameterizedTest
  @EnumSource(names = {"TYPED", "STARTER"})
  void jpaTransactionWithoutVendorAdapterIsRefused(Joining joining) throws SQLException {
    var entities = new LocalContainerEntityManagerFactoryBean();
    try (var database = new Database(PLAIN)) {
      entities.setDataSource(database.pool);
      entities.setManagedTypes(PersistenceManagedTypes.of());
      entities.setPersistenceProviderClass(HibernatePersistenceProvider.class);
      entities.afterPropertiesSet();
      var manager = new JpaTransactionManager(entities.getObject());
      try (var app = new Application(database, joining, manager)) {
        assertThatIllegalStateException()
            .isThrownBy(in(manager, app::checkout)::run)
            .withMessageContaining("JpaVendorAdapter");
        assertThatIllegalStateException()
            .isThrownBy(in(manager, in(app.otherManager, app::checkout))::run);
        assertThat(database.committedOrders()).isZero();

        app.checkout();
        in(manager, afterCommit(app::checkout)).run();
        assertThat(database.committedOrders()).isEqualTo(2);
      } finally {
        entities.destroy();
      }
    }
  }

  @Test
  void immutableListenersAreKept() {
    var manager = new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:own"));
    var own = new TransactionExecutionListener() {};
    manager.setTransactionExecutionListeners(List.of(own));

    var unused = SpringTransactions.of(manager);

    assertThat(manager.getTransactionExecutionListeners()).hasSize(2).startsWith(own);
  }

  @Test
  void managersOfDifferentDatabasesAreRefused() {
    var first = new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:first"));
    var second =
        new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:second"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SpringTransactions.of(first, second))
        .withMessageContaining("different data sources");
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "LAZY"})
  void secondManagerOfTheSameDatabaseIsJoined(Proxies proxies) throws SQLException {
    try (var database = new Database(new Setup(Manager.JPA, proxies, false))) {
      var jpa = database.newManager();
      var jdbc = new DataSourceTransactionManager(database.pool);
      try (var app = new Application(database, Joining.TYPED, jpa, jdbc)) {
        Scopes.catchingRollback(in(jdbc, app::checkout, Scopes::rollBack));
        Scopes.catchingRollback(in(jpa, in(jdbc, app::checkout, Scopes::rollBack)));
        assertThat(database.committedOrders()).isZero();

        in(jdbc, afterCommit(app::checkout)).run();
        in(jpa, in(jdbc, afterCommit(app::checkout))).run();
        assertThat(database.committedOrders()).isEqualTo(2);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void poolThatDoesNotEnlistInJtaNeedsSeparateCommits(boolean autoCommit) throws SQLException {
    try (var database = new Database(new Setup(Manager.JDBC, Proxies.NONE, autoCommit))) {
      assertThatIllegalStateException()
          .isThrownBy(() -> new Application(database, Joining.STARTER, Narayana.manager()).close())
          .withMessageContainingAll("JtaTransactionManager", "allow-separate-commits=true");

      try (var app = Application.withSeparateCommits(database, Narayana.manager())) {
        Place.IN_OWN.run(app, false, app::checkout);
        Place.IN_OWN.run(app, true, app::checkout);
      }
      assertThat(database.committedOrders()).isEqualTo(2);
    }
  }

  @Test
  void typedCallNeedsNoSpringBootClass() throws Exception {
    var urls = new ArrayList<URL>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!new File(entry)
          .getName()
          .matches("(spring-boot|spring-orm|hibernate|jakarta).*\\.jar")) {
        urls.add(new File(entry).toURI().toURL());
      }
    }
    ClassLoader previous = Thread.currentThread().getContextClassLoader();
    try (var loader =
            new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        var database = new Database(PLAIN)) {
      assertThat(ClassUtils.isPresent("org.springframework.boot.SpringApplication", loader))
          .isFalse();
      Thread.currentThread().setContextClassLoader(loader);
      var program =
          loader
              .loadClass(PlainSpringProgram.class.getName())
              .getDeclaredMethod("run", DataSource.class);
      program.setAccessible(true);
      program.invoke(null, database.realPool);

      assertThat(
              new JdbcTemplate(database.pool)
                  .queryForList("SELECT name FROM ordering_user", String.class))
          .contains("Stored")
          .doesNotContain("Undone");
    } finally {
      Thread.currentThread().setContextClassLoader(previous);
    }
  }
}
