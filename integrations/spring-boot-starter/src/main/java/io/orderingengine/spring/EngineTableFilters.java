package io.orderingengine.spring;

import io.orderingengine.spi.Table;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.boot.model.relational.Namespace;
import org.hibernate.boot.model.relational.Sequence;
import org.hibernate.tool.schema.internal.DefaultSchemaFilterProvider;
import org.hibernate.tool.schema.spi.SchemaFilter;
import org.hibernate.tool.schema.spi.SchemaFilterProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * Stops Hibernate from creating, altering, truncating or dropping the engine's tables. Hibernate
 * still validates entities against these tables.
 *
 * @param tables the names of the engine's tables, in lower case
 * @param application the filters that would otherwise apply
 */
record EngineTableFilters(Set<String> tables, SchemaFilterProvider application)
    implements SchemaFilterProvider {
  static final String SETTING = "hibernate.hbm2ddl.schema_filter_provider";

  /**
   * Returns the filters for a table prefix.
   *
   * @param setting the application's value of {@link #SETTING}: an instance, a class or a class
   *     name
   */
  static EngineTableFilters of(
      String prefix, @Nullable Object setting, @Nullable ClassLoader classes) {
    Set<String> tables =
        Stream.concat(
                Table.ALL.stream().map(Table::name),
                Stream.of("commit_marker", "id_block", "schema_version"))
            .map(prefix::concat)
            .collect(Collectors.toSet());
    Object filters =
        setting instanceof String name
            ? ClassUtils.resolveClassName(name.strip(), classes)
            : setting;
    if (filters instanceof Class<?> type) {
      filters = BeanUtils.instantiateClass(type);
    }
    return new EngineTableFilters(
        tables,
        filters == null ? DefaultSchemaFilterProvider.INSTANCE : (SchemaFilterProvider) filters);
  }

  @Override
  public SchemaFilter getCreateFilter() {
    return new Excluding(tables, application.getCreateFilter());
  }

  @Override
  public SchemaFilter getDropFilter() {
    return new Excluding(tables, application.getDropFilter());
  }

  @Override
  public SchemaFilter getTruncatorFilter() {
    return new Excluding(tables, application.getTruncatorFilter());
  }

  @Override
  public SchemaFilter getMigrateFilter() {
    return new Excluding(tables, application.getMigrateFilter());
  }

  @Override
  public SchemaFilter getValidateFilter() {
    return application.getValidateFilter();
  }

  private record Excluding(Set<String> tables, SchemaFilter application) implements SchemaFilter {
    @Override
    public boolean includeNamespace(Namespace namespace) {
      return application.includeNamespace(namespace);
    }

    @Override
    public boolean includeTable(org.hibernate.mapping.Table table) {
      return !tables.contains(table.getName().toLowerCase(Locale.ROOT))
          && application.includeTable(table);
    }

    @Override
    public boolean includeSequence(Sequence sequence) {
      return application.includeSequence(sequence);
    }
  }
}
