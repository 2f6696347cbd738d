package io.orderingengine.jdbi;

/** A column of one of the store's tables. Names are in lower case and without the prefix. */
record TableColumn(String table, String name) {
  @Override
  public String toString() {
    return table + "." + name;
  }
}
