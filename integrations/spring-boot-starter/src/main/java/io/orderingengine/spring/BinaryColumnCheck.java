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
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SelectableConsumer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;

/**
 * Warns at startup if Hibernate stores one of the engine's ids or money as bytes, which is its
 * silent fallback for a {@code Serializable} type. Reads Hibernate's final mapping, so that every
 * way of declaring a converter counts.
 */
final class BinaryColumnCheck implements BeanPostProcessor {
  private static final Logger LOG = System.getLogger("io.orderingengine.spring");
  private static final String WARNING =
      "Hibernate stores the ordering engine's ids or money as bytes in %s, so joins and sums on these"
          + " columns are wrong. Use JpaConverters with BIGINT columns, and migrate existing rows."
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

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof AbstractEntityManagerFactoryBean factory) {
      if (factory.getBootstrapExecutor() == null) {
        check(factory);
      } else { // waiting for the mapping here would block a background bootstrap
        var thread = new Thread(() -> check(factory), "ordering-engine-column-check");
        thread.setDaemon(true);
        thread.start();
      }
    }
    return bean;
  }

  private static void check(AbstractEntityManagerFactoryBean factory) {
    try {
      if (factory.getNativeEntityManagerFactory() instanceof SessionFactoryImplementor hibernate) {
        Set<String> columns = binaryColumns(hibernate.getMappingMetamodel());
        if (!columns.isEmpty()) {
          LOG.log(Level.WARNING, WARNING.formatted(columns));
        }
      }
    } catch (RuntimeException | LinkageError e) { // Hibernate's SPI changes between versions
      LOG.log(Level.INFO, "cannot check the entities for binary ids and money: " + e);
    }
  }

  private static Set<String> binaryColumns(MappingMetamodel model) {
    Set<String> names = new TreeSet<>();
    SelectableConsumer collect =
        (index, column) -> {
          if (isBinaryNumber(column.getJdbcMapping())) {
            names.add(
                column.getContainingTableExpression() + "." + column.getSelectionExpression());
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

  private static boolean isBinaryNumber(JdbcMapping mapping) {
    return mapping.getValueConverter() == null
        && mapping.getJdbcType().isBinary()
        && NUMBERS.contains(mapping.getJavaTypeDescriptor().getJavaType());
  }
}
