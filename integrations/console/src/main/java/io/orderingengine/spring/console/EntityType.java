package io.orderingengine.spring.console;

/** The kinds of entity that the console can look up. */
enum EntityType {
  ORDER("order"),
  CUSTOMER("customer"),
  PRODUCT("product"),
  OPTION("option"),
  COUPON("coupon"),
  ISSUED_COUPON("issued-coupon");

  final String code;

  EntityType(String code) {
    this.code = code;
  }

  /** Returns the URL of an entity's details page. */
  String url(long id) {
    return "find?of=" + code + "&q=" + id;
  }
}
