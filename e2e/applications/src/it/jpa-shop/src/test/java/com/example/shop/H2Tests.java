package com.example.shop;

import org.junit.jupiter.api.Tag;

/** Runs the suite on the embedded H2 database that Spring Boot starts by default. */
@Tag("newest-boot")
class H2Tests extends JpaShopSuite {
  @Override
  boolean ignoresReadOnly() {
    return true;
  }
}
