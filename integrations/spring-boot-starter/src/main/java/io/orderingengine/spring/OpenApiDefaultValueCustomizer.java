package io.orderingengine.spring;

import io.orderingengine.jackson.internal.JacksonMixIns;
import io.orderingengine.value.PageRequest;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springframework.core.MethodParameter;

/**
 * Corrects the default values of id, money and page parameters in the OpenAPI document. Springdoc
 * converts a default value to the parameter's Java type, and would publish that object or its
 * {@code toString()} instead of the number or page token. Thread-safe.
 */
final class OpenApiDefaultValueCustomizer implements ParameterCustomizer {
  private static final Pattern FIRST_PAGE =
      Pattern.compile("PageRequest\\[size=(\\d+), newestFirst=(\\w+), after=null,.*");

  @Override
  public @Nullable Parameter customize(@Nullable Parameter parameter, MethodParameter method) {
    Schema<?> schema = parameter == null ? null : parameter.getSchema();
    if (schema != null && schema.getDefault() != null) {
      Object value = schema.getDefault();
      Matcher page = FIRST_PAGE.matcher(value.toString());
      if (page.matches()) {
        int size = Integer.parseInt(page.group(1));
        schema.setDefault(new PageRequest(size, Boolean.parseBoolean(page.group(2)), null).token());
      } else if (JacksonMixIns.scalar(value.getClass()) == Long.class) {
        schema.setDefault(Long.valueOf(value.toString()));
      }
    }
    return parameter;
  }
}
