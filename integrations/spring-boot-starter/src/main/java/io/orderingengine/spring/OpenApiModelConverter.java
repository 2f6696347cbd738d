package io.orderingengine.spring;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.NamingBase;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.orderingengine.jackson.internal.JacksonMixIns;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.jackson.ModelResolver;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Generates OpenAPI schemas that match the JSON format of {@link JacksonMixIns}. Swagger's resolver
 * cannot do this, because its own mapper lacks the mix-ins. The conversion runs last before
 * Swagger's resolver, so that the application's converters always take precedence. Thread-safe.
 */
final class OpenApiModelConverter implements ModelConverter {
  private static final Map<Class<?>, String> DESCRIPTIONS =
      Map.of(
          Money.class, "An amount in minor units, such as cents.",
          PageRequest.class, "A page token: n20 is the newest 20 items, and o20 the oldest 20.");

  static boolean isEngineType(Class<?> type) {
    return type.getName().startsWith("io.orderingengine.")
        && (type.isRecord()
            || JacksonMixIns.MIX_INS.containsKey(type)
            || type == Outcome.class
            || type == Rejection.class);
  }

  static boolean isScalar(Class<?> type) {
    return JacksonMixIns.scalar(type) != null;
  }

  /**
   * Returns the schema of {@code T} if the given schema describes an {@code Outcome<T>}, otherwise
   * null.
   */
  static @Nullable Schema<?> outcomeValue(@Nullable Schema<?> schema) {
    return schema != null
            && schema.getProperties() != null
            && schema.getProperties().keySet().equals(Set.of("accepted", "value", "reason"))
        ? schema.getProperties().get("value")
        : null;
  }

  /**
   * Returns the schema shared by all rejections. The schema allows any properties, because a later
   * engine version may add rejections.
   */
  static Schema<?> rejection() {
    return new ObjectSchema()
        .additionalProperties(true)
        .description("The details of a rejection, which depend on its code.");
  }

  @Override
  public @Nullable Schema<?> resolve(
      AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
    if (type.getType() == null || !isEngineType(javaType(type).getRawClass())) {
      return next(type, context, chain);
    }
    List<ModelConverter> converters = new ArrayList<>();
    chain.forEachRemaining(converters::add);
    converters.stream()
        .filter(ModelResolver.class::isInstance)
        .map(ModelResolver.class::cast)
        .findFirst()
        .ifPresent(
            resolver ->
                converters.add(converters.indexOf(resolver), new EngineTypeConverter(resolver)));
    return next(type, context, converters.iterator());
  }

  private static @Nullable Schema<?> next(
      AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
    return chain.hasNext() ? chain.next().resolve(type, context, chain) : null;
  }

  private static JavaType javaType(AnnotatedType type) {
    return TypeFactory.defaultInstance().constructType(type.getType());
  }

  /**
   * The converter that is inserted directly before Swagger's resolver. Handles the engine types
   * that the application's converters have not handled.
   */
  private record EngineTypeConverter(ModelResolver resolver) implements ModelConverter {
    @Override
    public @Nullable Schema<?> resolve(
        AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
      JavaType java = javaType(type);
      Class<?> scalar = JacksonMixIns.scalar(java.getRawClass());
      if (scalar != null) {
        return scalar(type, scalar, context, chain);
      }
      if (isReplaced(type)) {
        return next(type, context, chain);
      }
      if (java.hasRawClass(Outcome.class)) {
        return outcome(java.containedTypeOrUnknown(0), context);
      }
      if (java.hasRawClass(Rejection.class)) {
        return addProperties(Rejection.class, rejection(), context);
      }
      Schema<?> schema = next(type, context, chain);
      if (schema == null) {
        return null;
      }
      Schema<?> definition =
          addProperties(java.getRawClass(), definition(schema, context), context);
      if (java.getRawClass().isRecord()) {
        new OpenApiRecordCustomizer(resolver.isOpenapi31())
            .complete(java.getRawClass(), definition);
      } else if (type.isResolveAsRef()
          && schema.getName() != null
          && context.getDefinedModels().containsKey(schema.getName())) {
        // In OpenAPI 3.1, the resolver inlines a class in which it has found no properties.
        return new Schema<>().$ref(schema.getName());
      }
      return schema;
    }

    /** Adds the properties that only the mix-ins declare, unless the schema already has them. */
    private Schema<?> addProperties(
        Class<?> type, Schema<?> schema, ModelConverterContext context) {
      for (Method accessor : JacksonMixIns.addedProperties(type)) {
        String name = jsonName(accessor.getName());
        if (schema.getProperties() == null || !schema.getProperties().containsKey(name)) {
          var property =
              new AnnotatedType(accessor.getGenericReturnType())
                  .ctxAnnotations(accessor.getAnnotations())
                  .schemaProperty(true)
                  .propertyName(name)
                  .resolveAsRef(true);
          Schema<?> value = context.resolve(property);
          if (accessor.getAnnotatedReturnType().isAnnotationPresent(Nullable.class)) {
            schema.addProperty(
                name, new OpenApiRecordCustomizer(resolver.isOpenapi31()).orNull(value));
          } else {
            schema.addProperty(name, value);
            schema.addRequiredItem(name);
          }
          schema.setType("object");
          schema.addType("object");
        }
      }
      return schema;
    }

    private String jsonName(String name) {
      return resolver.objectMapper().getPropertyNamingStrategy() instanceof NamingBase naming
          ? naming.translate(name)
          : name;
    }

    /**
     * Resolves an id, amount or page request as a number or string. Delegates to Swagger's
     * resolver, so that the application's annotations still apply.
     */
    private static @Nullable Schema<?> scalar(
        AnnotatedType type,
        Class<?> scalar,
        ModelConverterContext context,
        Iterator<ModelConverter> chain) {
      Type original = type.getType();
      String description = DESCRIPTIONS.get(javaType(type).getRawClass());
      try {
        Schema<?> schema = next(type.type(scalar), context, chain);
        if (schema != null && schema.getDescription() == null && !isReplaced(type)) {
          schema.setDescription(description);
        }
        return schema;
      } finally {
        type.setType(original);
      }
    }

    /** Returns whether a {@code @Schema} annotation of the application overrides the type. */
    private static boolean isReplaced(AnnotatedType type) {
      return !type.isSkipOverride()
          && type.getCtxAnnotations() != null
          && Arrays.stream(type.getCtxAnnotations())
              .anyMatch(
                  any ->
                      any instanceof io.swagger.v3.oas.annotations.media.Schema own
                          && (own.implementation() != Void.class
                              || !(own.type() + own.ref()).isEmpty()));
    }

    /**
     * Returns the schema of a serialized {@code Outcome}. Used where {@link ProblemResponses} does
     * not unwrap the outcome.
     */
    private Schema<?> outcome(JavaType value, ModelConverterContext context) {
      Schema<?> schema = new ObjectSchema().addRequiredItem("accepted");
      schema.addProperty("accepted", new BooleanSchema());
      schema.addProperty("value", context.resolve(new AnnotatedType(value).resolveAsRef(true)));
      schema.addProperty("reason", addProperties(Rejection.class, rejection(), context));
      return schema;
    }

    private static Schema<?> definition(Schema<?> schema, ModelConverterContext context) {
      String ref = schema.get$ref();
      return ref == null
          ? schema
          : context
              .getDefinedModels()
              .getOrDefault(ref.substring(ref.lastIndexOf('/') + 1), schema);
    }
  }
}
