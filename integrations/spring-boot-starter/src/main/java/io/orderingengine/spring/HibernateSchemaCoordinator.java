package io.orderingengine.spring;

import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.spi.OrderingStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Environment;
import org.hibernate.mapping.Table;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;

/**
 * Prepares each entity manager factory that has a {@code ddl-auto} action: creates the engine's
 * tables before Hibernate starts, excludes them from Hibernate's DDL, and warns if the engine's
 * rows outlive the application's.
 *
 * <p>This is a post-processor instead of a bean dependency, because a dependency could be circular.
 * The store, the engine and even the primary data source may depend on a repository. Spring Boot
 * has already run Flyway and Liquibase when it initializes an entity manager factory.
 */
final class HibernateSchemaCoordinator implements BeanPostProcessor, SmartInitializingSingleton {
  private static final Logger LOG = System.getLogger("io.orderingengine.spring");
  private static final String WARNING =
      "ddl-auto=%s empties the application's tables and restarts their ids, but the ordering engine's"
          + " tables keep their rows. A new entity can be rejected with EXTERNAL_ID_TAKEN, or get an"
          + " earlier customer's balance. Set ddl-auto=update, or call"
          + " Schema.in(dataSource).deleteAllRows() at startup. See docs/integrations/jpa.md#ddl-auto";
  private static final String SKIPPED =
      "Hibernate has not created %s, which the ordering engine would create with its configured"
          + " prefix. Set ordering-engine.table-prefix to the prefix of your store bean";
  private static final Set<String> ERASING_ACTIONS =
      Set.of("create", "create-drop", "drop-and-create", "truncate");

  private final ConfigurableListableBeanFactory beans;
  private final List<Runnable> checksAfterStartup = new CopyOnWriteArrayList<>();

  HibernateSchemaCoordinator(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof AbstractEntityManagerFactoryBean factory) {
      String action = schemaAction(factory);
      DataSource database = factory.getDataSource();
      if (!action.equals("none") && database != null) {
        prepare(factory, database, action);
      }
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    checksAfterStartup.forEach(Runnable::run);
  }

  private void prepare(
      AbstractEntityManagerFactoryBean factory, DataSource database, String action) {
    OrderingEngineProperties properties = beans.getBean(OrderingEngineProperties.class);
    String prefix = properties.tablePrefix();
    DataSource primary = primaryDataSourceIfCreated();
    boolean usesBuilder = storeIsBuiltFrom(JdbiStoreBuilder.class);
    if (primary != null && usesBuilder && properties.schema().createsTables()) {
      properties.runSchemaAction(PrimaryDataSource.of(primary, properties.primaryDataSource()));
    }
    // Another database may have unrelated tables with the same names.
    if (exists(database, prefix + "command_key")) {
      Set<String> names = EngineTableFilters.columnsByTable(prefix).keySet();
      exclude(factory, table -> names.contains(EngineTableFilters.nameOf(table)));
      if (ERASING_ACTIONS.contains(action)) {
        warnIfRowsSurviveStartup(database, prefix, action);
      }
    } else if (database.equals(primary) && (usesBuilder || storeIsBuiltFrom(DataSource.class))) {
      reserveForStore(factory, database, prefix);
    }
  }

  /**
   * Handles a store bean that has yet to create its tables, whose prefix is unknown. Hibernate
   * skips a missing table if it has the name and only columns of one of the engine's tables. If the
   * store then turns out to have another prefix, Hibernate creates the skipped tables after all.
   */
  private void reserveForStore(
      AbstractEntityManagerFactoryBean factory, DataSource database, String prefix) {
    Map<String, Set<String>> missing = EngineTableFilters.columnsByTable(prefix);
    missing.keySet().removeIf(table -> exists(database, table));
    Set<String> skipped = ConcurrentHashMap.newKeySet();
    var isSecondPass = new AtomicBoolean();
    exclude(
        factory,
        new EngineTableFilters.Exclusion() {
          @Override
          public boolean excludes(Table table) {
            String name = EngineTableFilters.nameOf(table);
            if (isSecondPass.get()) {
              return !skipped.contains(name);
            }
            if (EngineTableFilters.fits(table, missing.getOrDefault(name, Set.of()))) {
              skipped.add(name);
            }
            return skipped.contains(name);
          }

          @Override
          public boolean excludesSequences() {
            return isSecondPass.get();
          }
        });
    checksAfterStartup.add(
        () -> {
          var hibernate = factory.getNativeEntityManagerFactory().unwrap(SessionFactory.class);
          beans.getBeanProvider(OrderingStore.class).getIfUnique(); // creates a lazy store
          if (skipped.isEmpty() || exists(database, prefix + "command_key")) {
            return;
          }
          if (hasImportScript(factory)) { // a second pass would run the script again
            LOG.log(Level.WARNING, SKIPPED.formatted(skipped));
          } else {
            isSecondPass.set(true);
            hibernate.getSchemaManager().exportMappedObjects(false);
            isSecondPass.set(false);
          }
        });
  }

  private static boolean hasImportScript(AbstractEntityManagerFactoryBean factory) {
    return new ClassPathResource("import.sql", factory.getBeanClassLoader()).exists()
        || setting(factory, "hibernate.hbm2ddl.import_files").isPresent()
        || setting(factory, "jakarta.persistence.sql-load-script-source").isPresent();
  }

  private static void exclude(
      AbstractEntityManagerFactoryBean factory, EngineTableFilters.Exclusion tables) {
    Object filters = setting(factory, EngineTableFilters.SETTING).orElse(null);
    factory
        .getJpaPropertyMap()
        .put(
            EngineTableFilters.SETTING,
            EngineTableFilters.of(tables, filters, factory.getBeanClassLoader()));
  }

  private static boolean exists(DataSource database, String table) {
    return query(database, "SELECT COUNT(*) FROM " + table + " WHERE 1 = 0") != null;
  }

  private void warnIfRowsSurviveStartup(DataSource database, String prefix, String action) {
    String oldestRow =
        "SELECT COALESCE((SELECT MIN(created_at) FROM %suser), (SELECT MIN(created_at) FROM %sproduct))"
            .formatted(prefix, prefix);
    String before = query(database, oldestRow);
    checksAfterStartup.add(
        () -> {
          if (before != null && before.equals(query(database, oldestRow))) {
            LOG.log(Level.WARNING, WARNING.formatted(action));
          }
        });
  }

  /** Returns the query's single value, or null if the table cannot be read. */
  private static @Nullable String query(DataSource database, String sql) {
    try {
      return new JdbcTemplate(database).queryForObject(sql, String.class);
    } catch (DataAccessException e) {
      LOG.log(Level.DEBUG, "cannot read the ordering engine's tables", e);
      return null;
    }
  }

  private static String schemaAction(AbstractEntityManagerFactoryBean factory) {
    return setting(factory, "jakarta.persistence.schema-generation.database.action")
        .or(() -> setting(factory, "hibernate.hbm2ddl.auto"))
        .map(action -> action.toString().strip().toLowerCase(Locale.ROOT))
        .orElse("none");
  }

  /** Looks up a setting in the factory, its vendor adapter and {@code hibernate.properties}. */
  private static Optional<Object> setting(AbstractEntityManagerFactoryBean factory, String name) {
    return Optional.ofNullable(factory.getJpaPropertyMap().get(name))
        .or(
            () ->
                Optional.ofNullable(factory.getJpaVendorAdapter())
                    .map(adapter -> adapter.getJpaPropertyMap().get(name)))
        .or(() -> Optional.ofNullable(Environment.getProperties().get(name)));
  }

  /** Returns the data source that will be injected into the store, without creating any bean. */
  private @Nullable DataSource primaryDataSourceIfCreated() {
    Map<String, RootBeanDefinition> candidates = definitions(DataSource.class);
    candidates.values().removeIf(definition -> !definition.isDefaultCandidate());
    String marked = EngineDatabase.markedName(beans);
    String name =
        marked != null
            ? marked
            : candidates.entrySet().stream()
                .filter(candidate -> candidates.size() == 1 || candidate.getValue().isPrimary())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("dataSource");
    return beans.containsSingleton(name) && beans.getBean(name) instanceof DataSource primary
        ? primary
        : null;
  }

  /** Returns whether a {@code @Bean} method of a store has a parameter of the given type. */
  private boolean storeIsBuiltFrom(Class<?> type) {
    return definitions(OrderingStore.class).values().stream()
        .map(RootBeanDefinition::getResolvedFactoryMethod)
        .filter(Objects::nonNull)
        .flatMap(method -> Stream.of(method.getParameterTypes()))
        .anyMatch(type::isAssignableFrom);
  }

  private Map<String, RootBeanDefinition> definitions(Class<?> type) {
    Map<String, RootBeanDefinition> definitions = new HashMap<>();
    for (String name : beans.getBeanNamesForType(type, true, false)) {
      if (beans.containsBeanDefinition(name)
          && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition) {
        definitions.put(name, definition);
      }
    }
    return definitions;
  }
}
