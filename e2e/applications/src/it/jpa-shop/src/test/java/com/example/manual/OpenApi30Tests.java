package com.example.manual;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

/** Also covers the derived fields, which saves a third application context. */
@SpringBootTest(
    webEnvironment = WebEnvironment.RANDOM_PORT,
    properties = {
      "springdoc.api-docs.version=openapi_3_0",
      "ordering-engine.json-derived-fields=true"
    })
class OpenApi30Tests extends OpenApiSuite {
  OpenApi30Tests() {
    super(false);
  }
}
