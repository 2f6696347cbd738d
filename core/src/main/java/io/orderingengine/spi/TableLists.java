package io.orderingengine.spi;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;

/**
 * One {@link TableList} per table, sorted by table ordinal. Lookups use a linear search, because
 * most commits touch few tables. Not thread-safe while being modified.
 */
final class TableLists {
  private TableList<?>[] lists;

  /**
   * Whether the lists are shared with another instance, and must be copied before they are
   * modified.
   */
  private boolean areShared;

  TableLists() {
    this(new TableList<?>[0]);
  }

  private TableLists(TableList<?>[] lists) {
    this.lists = lists;
  }

  boolean isEmpty() {
    return lists.length == 0;
  }

  /** Returns the tables that have a list. */
  <T extends Table<?>> List<T> tables() {
    return new AbstractList<>() {
      @Override
      @SuppressWarnings("unchecked") // callers add lists only for tables of type T
      public T get(int index) {
        return (T) lists[index].table;
      }

      @Override
      public int size() {
        return lists.length;
      }
    };
  }

  /** Returns a table's list for reading, or an empty list if the table has none. */
  @SuppressWarnings("unchecked") // callers use one element type per table
  <E> List<E> get(Table<?> table) {
    int index = indexOf(table);
    return index < 0 ? List.of() : (List<E>) lists[index];
  }

  /** Returns a table's list for modification, and creates or copies the list if necessary. */
  @SuppressWarnings("unchecked") // callers use one element type per table
  <E> TableList<E> forChange(Table<?> table) {
    if (areShared) {
      lists = Arrays.stream(lists).map(TableList::copy).toArray(TableList<?>[]::new);
      areShared = false;
    }
    int index = indexOf(table);
    if (index < 0) {
      index = -index - 1;
      lists = with(index, new TableList<E>(table));
    }
    return (TableList<E>) lists[index];
  }

  /**
   * Returns the index of a table's list, or {@code -(insertion point) - 1} if the table has none.
   */
  private int indexOf(Table<?> table) {
    int index = 0;
    while (index < lists.length && lists[index].table.ordinal() < table.ordinal()) {
      index++;
    }
    return index < lists.length && lists[index].table == table ? index : -index - 1;
  }

  private TableList<?>[] with(int index, TableList<?> list) {
    TableList<?>[] more = new TableList<?>[lists.length + 1];
    System.arraycopy(lists, 0, more, 0, index);
    more[index] = list;
    System.arraycopy(lists, index, more, index + 1, lists.length - index);
    return more;
  }

  /** Returns a snapshot that is not affected by later changes to this instance. */
  TableLists finished() {
    areShared = true;
    return new TableLists(lists);
  }

  /** Returns a copy with the element appended to the table's list. */
  <E> TableLists with(Table<?> table, E element) {
    var copy = new TableLists(lists);
    copy.areShared = indexOf(table) >= 0;
    copy.<E>forChange(table).append(element);
    return copy;
  }

  /** Returns a copy without the table's list. */
  TableLists without(Table<?> table) {
    return new TableLists(
        Arrays.stream(lists).filter(list -> list.table != table).toArray(TableList<?>[]::new));
  }
}
