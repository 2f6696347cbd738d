package io.orderingengine.spring;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SelectableConsumer;
import org.hibernate.type.BasicPluralType;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;

/**
 * Stops the startup if Hibernate stores one of the engine's ids or money as bytes, which is its
 * silent fallback for a {@code Serializable} type. Reads Hibernate's final mapping, so that every
 * way of declaring a converter counts.
 */
final class BinaryColumnCheck implements BeanPostProcessor, SmartInitializingSingleton {
  private static final Logger LOG = System.getLogger("io.orderingengine.spring");
  private static final String REFUSAL =
      "Hibernate stores the ordering engine's ids or money as bytes in %s, so joins and sums on these"
          + " columns are wrong. Use JpaConverters with new BIGINT columns. To start with existing"
          + " columns until you have copied their values, set ordering-engine.allow-binary-columns=%s."
          + " See docs/integrations/jpa.md#ids-and-money-in-entities";
  private static final Set<Type> NUMBERS =
      Set.of(
          UserId.class,
          ProductId.class,
          ProductOptionId.class,
          CouponId.class,
          IssuedCouponId.class,
          OrderId.class,
          Money.class);

  private final Supplier<List<String>> allowedColumns;
  private final Queue<AbstractEntityManagerFactoryBean> unchecked = new ConcurrentLinkedQueue<>();
  private volatile boolean hasStarted;

  BinaryColumnCheck(Supplier<List<String>> allowedColumns) {
    this.allowedColumns = allowedColumns;
  }

  /** Postpones the check, because waiting for the mapping would block a background bootstrap. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof AbstractEntityManagerFactoryBean factory) {
      if (hasStarted) { // a lazy bean
        check(factory);
      } else {
        unchecked.add(factory);
      }
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    hasStarted = true;
    while (!unchecked.isEmpty()) {
      check(unchecked.remove());
    }
  }

  private void check(AbstractEntityManagerFactoryBean factory) {
    Set<String> columns = binaryColumns(factory);
    Set<String> refused = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    refused.addAll(columns);
    allowedColumns.get().forEach(refused::remove);
    if (!refused.isEmpty()) {
      throw new IllegalStateException(REFUSAL.formatted(refused, String.join(",", columns)));
    }
  }

  private static Set<String> binaryColumns(AbstractEntityManagerFactoryBean factory) {
    try {
      if (factory.getNativeEntityManagerFactory() instanceof SessionFactoryImplementor hibernate) {
        return binaryColumns(hibernate.getMappingMetamodel());
      }
    } catch (RuntimeException | LinkageError e) { // Hibernate's SPI changes between versions
      LOG.log(Level.INFO, "cannot check the entities for binary ids and money: " + e);
    }
    return Set.of();
  }

  private static Set<String> binaryColumns(MappingMetamodel model) {
    Set<String> names = new TreeSet<>();
    SelectableConsumer collect =
        (index, column) -> {
          if (isBinaryNumber(column.getJdbcMapping())) {
            String name =
                column.getContainingTableExpression() + "." + column.getSelectionExpression();
            names.add(name.replaceAll("[\"`]", ""));
          }
        };
    model.forEachEntityDescriptor(
        entity -> {
          entity.getIdentifierMapping().forEachSelectable(collect);
          entity.forEachAttributeMapping(attribute -> attribute.forEachSelectable(collect));
        });
    model.forEachCollectionDescriptor(
        collection -> {
          var parts = collection.getAttributeMapping();
          parts.getElementDescriptor().forEachSelectable(collect);
          if (parts.getIndexDescriptor() != null) {
            parts.getIndexDescriptor().forEachSelectable(collect);
          }
        });
    return names;
  }

  /** Also finds a list or an array that is stored in one column. */
  private static boolean isBinaryNumber(JdbcMapping mapping) {
    if (mapping instanceof BasicPluralType<?, ?> plural) {
      return isBinaryNumber(plural.getElementType());
    }
    return mapping.getValueConverter() == null
        && mapping.getJdbcType().isBinary()
        && isNumber(ResolvableType.forType(mapping.getJavaTypeDescriptor().getJavaType()));
  }

  private static boolean isNumber(ResolvableType type) {
    return type.isArray()
        ? isNumber(type.getComponentType())
        : NUMBERS.contains(type.toClass())
            || Stream.of(type.getGenerics()).anyMatch(each -> NUMBERS.contains(each.toClass()));
  }
}
