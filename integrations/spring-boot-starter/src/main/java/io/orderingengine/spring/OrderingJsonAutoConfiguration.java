package io.orderingengine.spring;

import com.fasterxml.jackson.databind.Module;
import io.orderingengine.jackson.EngineJackson2Module;
import io.orderingengine.jackson.EngineJackson3Module;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JacksonModule;

/**
 * Registers the engine's JSON format. Spring Boot 3 comes with Jackson 2, Spring Boot 4 with
 * Jackson 3 or both.
 */
@AutoConfiguration
class OrderingJsonAutoConfiguration {
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Module.class)
  static class Jackson2 {
    @Bean
    Module orderingEngineJackson2Module() {
      return new EngineJackson2Module();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JacksonModule.class)
  static class Jackson3 {
    @Bean
    JacksonModule orderingEngineJackson3Module() {
      return new EngineJackson3Module();
    }
  }
}
