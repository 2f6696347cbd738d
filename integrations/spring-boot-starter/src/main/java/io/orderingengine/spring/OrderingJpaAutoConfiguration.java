package io.orderingengine.spring;

import org.hibernate.tool.schema.spi.SchemaFilterProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;

/** Coordinates the engine's tables with Hibernate's schema management, and checks its mapping. */
@AutoConfiguration(after = OrderingEngineAutoConfiguration.class)
@ConditionalOnClass({AbstractEntityManagerFactoryBean.class, SchemaFilterProvider.class})
@ConditionalOnBean(OrderingEngineAutoConfiguration.class)
class OrderingJpaAutoConfiguration {
  @Bean
  static HibernateSchemaCoordinator orderingEngineHibernateSchema(
      ConfigurableListableBeanFactory beans) {
    return new HibernateSchemaCoordinator(beans);
  }

  @Bean
  static BinaryColumnCheck orderingEngineBinaryColumnCheck(
      ObjectProvider<OrderingEngineProperties> properties) {
    return new BinaryColumnCheck(() -> properties.getObject().allowBinaryColumns());
  }
}
