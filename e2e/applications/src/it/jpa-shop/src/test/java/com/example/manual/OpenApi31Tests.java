package com.example.manual;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
class OpenApi31Tests extends OpenApiSuite {
  OpenApi31Tests() {
    super(true);
  }
}
