package io.orderingengine.spring.console.internal.page;

/** The kinds of entity that the console can look up. */
public enum EntityType {
  ORDER("order"),
  CUSTOMER("customer"),
  PRODUCT("product"),
  OPTION("option"),
  COUPON("coupon"),
  ISSUED_COUPON("issued-coupon");

  public final String code;

  EntityType(String code) {
    this.code = code;
  }

  /** Returns the URL of an entity's details page. */
  public String url(long id) {
    return "find?of=" + code + "&q=" + id;
  }
}
