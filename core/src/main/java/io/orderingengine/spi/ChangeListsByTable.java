package io.orderingengine.spi;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;

/**
 * One {@link TableChangeList} per table, sorted by table ordinal. Lookups use a linear search,
 * because most commits touch few tables. Not thread-safe while being modified.
 */
final class ChangeListsByTable {
  private TableChangeList<?>[] lists;

  /**
   * Whether the lists are shared with another instance, and must be copied before they are
   * modified.
   */
  private boolean isShared;

  ChangeListsByTable() {
    this(new TableChangeList<?>[0]);
  }

  private ChangeListsByTable(TableChangeList<?>[] lists) {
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
  <E> TableChangeList<E> getMutable(Table<?> table) {
    if (isShared) {
      lists = Arrays.stream(lists).map(TableChangeList::copy).toArray(TableChangeList<?>[]::new);
      isShared = false;
    }
    int index = indexOf(table);
    if (index < 0) {
      index = -index - 1;
      lists = with(index, new TableChangeList<E>(table));
    }
    return (TableChangeList<E>) lists[index];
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

  private TableChangeList<?>[] with(int index, TableChangeList<?> list) {
    TableChangeList<?>[] more = new TableChangeList<?>[lists.length + 1];
    System.arraycopy(lists, 0, more, 0, index);
    more[index] = list;
    System.arraycopy(lists, index, more, index + 1, lists.length - index);
    return more;
  }

  /** Returns a snapshot that is not affected by later changes to this instance. */
  ChangeListsByTable snapshot() {
    isShared = true;
    return new ChangeListsByTable(lists);
  }

  /** Returns a copy with the element appended to the table's list. */
  <E> ChangeListsByTable with(Table<?> table, E element) {
    var copy = new ChangeListsByTable(lists);
    copy.isShared = indexOf(table) >= 0;
    copy.<E>getMutable(table).append(element);
    return copy;
  }

  /** Returns a copy without the table's list. */
  ChangeListsByTable without(Table<?> table) {
    return new ChangeListsByTable(
        Arrays.stream(lists)
            .filter(list -> list.table != table)
            .toArray(TableChangeList<?>[]::new));
  }
}
