package io.orderingengine.jdbi;

/** A table name and a column name, both in lower case and without the table prefix. */
record QualifiedColumn(String table, String name) {
  @Override
  public String toString() {
    return table + "." + name;
  }
}
