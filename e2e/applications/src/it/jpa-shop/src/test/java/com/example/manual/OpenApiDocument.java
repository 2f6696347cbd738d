package com.example.manual;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonMetaSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.SpecVersion.VersionFlag;
import com.networknt.schema.oas.OpenApi30;
import com.networknt.schema.oas.OpenApi31;
import io.swagger.v3.core.util.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Validates JSON against the schemas of an OpenAPI document, and rejects unknown properties. */
record OpenApiDocument(JsonNode root, boolean is31) {
  static JsonNode parse(String json) {
    try {
      return Json.mapper().readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the OpenAPI operation for a method and path, such as {@code get /orders}. */
  JsonNode operation(String request) {
    String[] parts = request.split(" ");
    return root.required("paths").required(parts[1]).required(parts[0]);
  }

  List<String> violations(JsonNode schema, String json) {
    ObjectNode strict = schema.deepCopy();
    strict.set("components", root.required("components").deepCopy());
    strict.findParents("properties").forEach(OpenApiDocument::close);
    JsonMetaSchema dialect = is31 ? OpenApi31.getInstance() : OpenApi30.getInstance();
    var config = SchemaValidatorsConfig.builder().formatAssertionsEnabled(true);
    return JsonSchemaFactory.getInstance(
            is31 ? VersionFlag.V202012 : VersionFlag.V4,
            factory -> factory.metaSchema(dialect).defaultMetaSchemaIri(dialect.getIri()))
        .getSchema(strict, config.nullableKeywordEnabled(!is31).build())
        .validate(parse(json))
        .stream()
        .map(Object::toString)
        .toList();
  }

  private static void close(JsonNode object) {
    object.get("properties").findParents("properties").forEach(OpenApiDocument::close);
    if (!object.has("additionalProperties")) {
      ((ObjectNode) object).put("additionalProperties", false);
    }
  }
}
