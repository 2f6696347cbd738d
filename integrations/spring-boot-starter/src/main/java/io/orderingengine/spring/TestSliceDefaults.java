package io.orderingengine.spring;

import java.util.Map;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Turns the background jobs off by default, because they cannot see a test's uncommitted rows. */
final class TestSliceDefaults implements BeanFactoryPostProcessor {
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    beans
        .getBean(ConfigurableEnvironment.class)
        .getPropertySources()
        .addLast(
            new MapPropertySource(
                "orderingEngineTestSlice", Map.of("ordering-engine.jobs", false)));
  }
}
