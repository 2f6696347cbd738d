package io.orderingengine.spring;

import io.swagger.v3.core.converter.ModelConverter;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Adds the engine's JSON format and problem details to the OpenAPI document, if springdoc is
 * present.
 */
@AutoConfiguration
@ConditionalOnWebApplication
@ConditionalOnClass({GlobalOperationCustomizer.class, ModelConverter.class})
@ConditionalOnProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
class OrderingOpenApiAutoConfiguration {
  @Bean
  OpenApiModelConverter orderingOpenApiSchemas() {
    // Prevents springdoc from expanding ids in a @ParameterObject into "userId.value".
    SpringDocUtils.getConfig()
        .addSimpleTypePredicateForParameterObject(OpenApiModelConverter::isScalar);
    return new OpenApiModelConverter();
  }

  @Bean
  OpenApiDefaultValueCustomizer orderingOpenApiDefaults() {
    return new OpenApiDefaultValueCustomizer();
  }

  @Bean
  @ConditionalOnProperty(name = "ordering-engine.problem-details", matchIfMissing = true)
  OpenApiResponseCustomizer orderingOpenApiResponses(ApplicationContext context) {
    return new OpenApiResponseCustomizer(
        context.containsBean(OrderingWebAutoConfiguration.CART_LIMIT));
  }
}
