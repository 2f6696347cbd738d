package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import java.sql.SQLException;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.hibernate.tool.schema.internal.DefaultSchemaFilter;
import org.hibernate.tool.schema.internal.DefaultSchemaFilterProvider;
import org.hibernate.tool.schema.spi.SchemaFilter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Starts the application, which maps an entity to one of the engine's tables, on an empty database.
 * Uses the MySQL server at {@code mysql.url} if that system property is set, and otherwise H2.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("newest-boot")
class StartupTests {
  private static final String WARNING = "the ordering engine's tables keep their rows";
  private static final String ENGINE_TABLE_DDL = "(create|alter|drop) table (if exists )?ordering_";

  private static String url;

  @BeforeEach
  void createDatabase() throws SQLException {
    url = System.getProperty("mysql.url", "").isEmpty() ? h2() : MySqlTests.createDatabase();
  }

  private static String h2() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  private static SpringApplicationBuilder application(Class<?>... beans) {
    return new SpringApplicationBuilder(ShopApplication.class)
        .sources(beans)
        .web(WebApplicationType.NONE)
        .properties("spring.datasource.url=" + url, "spring.jpa.show-sql=true");
  }

  private static ConfigurableApplicationContext start(String ddlAuto, Class<?>... beans) {
    return application(beans).run("--spring.jpa.hibernate.ddl-auto=" + ddlAuto);
  }

  /** Checks that the engine's tables are intact, and that the entity reads the engine's rows. */
  private static void assertWorks(ConfigurableApplicationContext context) {
    Schema.in(context.getBean(DataSource.class)).validate();
    ShopFixtures shop = ShopFixtures.over(context.getBean(OrderingEngine.class));
    IntStream.rangeClosed(1, 4).forEach(stock -> shop.product("Mug", 10, stock));
    Page<OptionView> page =
        context
            .getBean(OptionViewRepository.class)
            .findByStockLessThan(4, PageRequest.of(1, 2, Sort.by("stock")));
    assertThat(page.getTotalElements()).isEqualTo(3);
    assertThat(page).extracting(option -> option.stock).containsExactly(3L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"update", "create", "create-drop"})
  void hibernateLeavesEngineTablesAlone(String ddlAuto, CapturedOutput log) {
    try (var context = start(ddlAuto)) {
      assertWorks(context);
    }
    assertThat(log.getAll())
        .contains("create table customer")
        .doesNotContainPattern(ENGINE_TABLE_DDL)
        .doesNotContain(WARNING, "cannot check the entities");
  }

  @Test
  void tablesAreCreatedAfterFlywayAndBeforeValidation() {
    try (var context =
        application()
            .run("--spring.jpa.hibernate.ddl-auto=validate", "--spring.flyway.enabled=true")) {
      assertWorks(context);
    }
  }

  @Test
  void startsWithDeferredScriptsAndBackgroundBootstrap() {
    try (var context =
        application()
            .run(
                "--spring.jpa.defer-datasource-initialization=true",
                "--spring.data.jpa.repositories.bootstrap-mode=deferred")) {
      assertWorks(context);
    }
  }

  static class Reset {
    // tag::reset[]
    @Bean
    OrderingStore emptyStore(JdbiStoreBuilder builder, DataSource database) {
      Schema.in(database).deleteAllRows();
      return builder.build();
    }
    // end::reset[]
  }

  @Test
  void restartWithCreateWarnsAndKeepsRows(CapturedOutput log) {
    try (var context = start("create")) {
      context.getBean(SignUpService.class).signUp("Ada");
    }
    try (var context = start("create")) {
      assertThat(log.getAll()).containsOnlyOnce(WARNING).contains("deleteAllRows()");
      assertThat(context.getBean(OrderingEngine.class).users().search("Ada", 10)).hasSize(1);
    }
    try (var context = start("create", Reset.class)) {
      var users = context.getBean(OrderingEngine.class).users();
      assertThat(users.search("Ada", 10)).isEmpty();
      assertThat(users.find(context.getBean(SignUpService.class).signUp("Bob"))).isPresent();
      assertThat(log.getAll()).containsOnlyOnce(WARNING);
    }
  }

  static class DependsOnRepository {
    @Bean
    OrderingStore store(JdbiStoreBuilder builder, CustomerRepository customers) {
      return builder.build();
    }

    @Bean
    OrderingEngine engine(OrderingEngineBuilder builder, CustomerRepository customers) {
      return builder.events(customers.count() > 0).build();
    }
  }

  static class StoreWithoutBuilder {
    @Bean
    OrderingStore store(DataSource database) {
      Schema.in(database).migrate();
      return JdbiStore.of(database).allowSeparateCommits(true).build();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {DependsOnRepository.class, StoreWithoutBuilder.class})
  void startsWithOwnBeans(Class<?> beans) {
    try (var context = start("update", beans)) {
      assertWorks(context);
    }
  }

  static class TwoDatabases {
    @Bean
    @Primary
    DataSource shop() {
      return new DriverManagerDataSource(url);
    }

    @Bean
    DataSource archive() {
      return new DriverManagerDataSource(h2());
    }

    @Bean(defaultCandidate = false)
    LocalContainerEntityManagerFactoryBean archiveEntities(
        @Qualifier("archive") DataSource archive) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(archive);
      factory.setPackagesToScan("com.example.shop");
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create"));
      return factory;
    }
  }

  @Test
  void hibernateManagesTableWithSameNameInAnotherDatabase() {
    try (var context = start("update", TwoDatabases.class)) {
      assertWorks(context);
      var archive = new JdbcTemplate(context.getBean("archive", DataSource.class));
      assertThat(archive.queryForList("SELECT id FROM ordering_product_details")).isEmpty();
    }
  }

  /** An application's own filter, which excludes every table from updates. */
  public static class NoUpdates extends DefaultSchemaFilterProvider {
    @Override
    public SchemaFilter getMigrateFilter() {
      return new DefaultSchemaFilter() {
        @Override
        public boolean includeTable(org.hibernate.mapping.Table table) {
          return false;
        }
      };
    }
  }

  @Test
  void applicationSchemaFilterStillApplies(CapturedOutput log) {
    String setting = "--spring.jpa.properties.hibernate.hbm2ddl.schema_filter_provider=";
    try (var context = application().run(setting + NoUpdates.class.getName())) {
      assertWorks(context);
    }
    assertThat(log.getAll()).doesNotContain("create table customer");
  }

  static class InMemory {
    @Bean
    OrderingStore store() {
      return InMemoryStore.create();
    }

    @Bean
    Clock clock() {
      return Clock.fixed(TestShop.START, ZoneOffset.UTC);
    }
  }

  @Test
  void inMemoryStoreUsesClockBeanAndIgnoresRollback() {
    try (var context = start("create", InMemory.class)) {
      UserId ada =
          context
              .getBean(TransactionTemplate.class)
              .execute(
                  transaction -> {
                    transaction.setRollbackOnly();
                    return context.getBean(SignUpService.class).signUp("Ada");
                  });

      assertThat(context.getBean(OrderingEngine.class).users().find(ada).map(User::createdAt))
          .contains(TestShop.START);
      JdbcTemplate database = context.getBean(JdbcTemplate.class);
      assertThat(database.queryForList("SELECT id FROM ordering_product_details")).isEmpty();
      assertThatThrownBy(() -> database.queryForList("SELECT id FROM ordering_user"))
          .isInstanceOf(BadSqlGrammarException.class);
    }
  }
}
