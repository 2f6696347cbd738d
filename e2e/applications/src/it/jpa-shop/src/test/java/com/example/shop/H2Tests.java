package com.example.shop;

/** Runs the suite on the embedded H2 database that Spring Boot starts by default. */
class H2Tests extends JpaShopSuite {
  @Override
  boolean ignoresReadOnly() {
    return true;
  }
}
