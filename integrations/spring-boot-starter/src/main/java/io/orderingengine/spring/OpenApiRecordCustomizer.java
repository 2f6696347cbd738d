package io.orderingengine.spring;

import io.orderingengine.order.ReturnedItem;
import io.swagger.v3.oas.models.media.ComposedSchema;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Marks the properties in the OpenAPI schema of an engine record as required, nullable or
 * read-only. Must be idempotent, because Swagger's resolver may pass the same schema several times.
 *
 * @param is31 whether the document is OpenAPI 3.1, rather than 3.0
 */
record OpenApiRecordCustomizer(boolean is31) {
  void complete(Class<?> type, Schema<?> schema) {
    if (schema.getProperties() != null) {
      schema.getProperties().replaceAll((name, property) -> complete(type, schema, name, property));
    }
  }

  private Schema<?> complete(Class<?> type, Schema<?> parent, String name, Schema<?> property) {
    RecordComponent component = component(type, name).orElse(null);
    if (component == null) {
      return property.readOnly(true);
    }
    Schema<?> corrected = corrected(component.getType(), property);
    if (isNullable(component)) {
      return nullable(corrected);
    }
    boolean isListed = parent.getRequired() != null && parent.getRequired().contains(name);
    if (!isListed && !hasDefault(component)) {
      parent.addRequiredItem(name);
    }
    return corrected;
  }

  /**
   * Returns the record component for a JSON property. Ignores case and separators, because a
   * Jackson naming strategy may have changed them.
   */
  private static Optional<RecordComponent> component(Class<?> type, String property) {
    return Arrays.stream(type.getRecordComponents())
        .filter(component -> component.getName().equalsIgnoreCase(property.replaceAll("[-_.]", "")))
        .findFirst();
  }

  private static boolean isNullable(RecordComponent component) {
    return component.getType() == Optional.class
        || component.getAnnotatedType().isAnnotationPresent(Nullable.class);
  }

  private static boolean hasDefault(RecordComponent component) {
    return component.getDeclaringRecord() == ReturnedItem.class
        && component.getName().equals("kept");
  }

  /**
   * Corrects the schemas of {@code java.time} types and {@code Throwable}. Swagger's resolver
   * wrongly derives these schemas from the getters.
   */
  private static Schema<?> corrected(Class<?> type, Schema<?> property) {
    if (property.getProperties() != null && type.getPackageName().equals("java.time")) {
      return new StringSchema().format(type == Duration.class ? "duration" : null);
    }
    return type == Throwable.class ? new ObjectSchema().additionalProperties(true) : property;
  }

  private Schema<?> nullable(Schema<?> property) {
    if (property.get$ref() != null) {
      return orNull(property);
    }
    if (property.getEnum() != null && property.getEnum().stream().noneMatch(any -> any == null)) {
      property.addEnumItemObject(null);
    }
    if (!is31) {
      property.setNullable(true);
    } else if (property.getTypes() != null) {
      property.addType("null");
    }
    return property;
  }

  /**
   * Returns a schema that also matches null. Leaves the argument unchanged, so it may be shared.
   */
  Schema<?> orNull(Schema<?> property) {
    return new ComposedSchema().addOneOfItem(property).addOneOfItem(onlyNull());
  }

  /**
   * Returns a schema that matches only null. Uses an enum for OpenAPI 3.0, which has no null type
   * and ignores {@code nullable} next to a {@code $ref}.
   */
  private Schema<?> onlyNull() {
    if (is31) {
      return new JsonSchema().types(Set.of("null"));
    }
    Schema<?> schema = new ObjectSchema().nullable(true);
    schema.addEnumItemObject(null);
    return schema;
  }
}
