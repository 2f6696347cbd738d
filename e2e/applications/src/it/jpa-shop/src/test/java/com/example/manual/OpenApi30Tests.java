package com.example.manual;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

@SpringBootTest(
    webEnvironment = WebEnvironment.RANDOM_PORT,
    properties = "springdoc.api-docs.version=openapi_3_0")
class OpenApi30Tests extends OpenApiSuite {
  OpenApi30Tests() {
    super(false);
  }
}
