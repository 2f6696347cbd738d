package io.orderingengine.spi;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** The inserts, updates or deletions of one table in a commit. Read-only outside this package. */
final class TableChangeList<E> extends AbstractList<E> implements RandomAccess {
  final Table<?> table;
  private @Nullable Object[] elements = new @Nullable Object[4];
  private int size;

  TableChangeList(Table<?> table) {
    this.table = table;
  }

  TableChangeList<E> copy() {
    var copy = new TableChangeList<E>(table);
    copy.elements = Arrays.copyOf(elements, size + 1);
    copy.size = size;
    return copy;
  }

  @Override
  @SuppressWarnings({
    "unchecked",
    "NullAway"
  }) // only append(), insert() and replace() write to the array
  public E get(int index) {
    if (index >= size) {
      throw new IndexOutOfBoundsException(index);
    }
    return (E) elements[index];
  }

  @Override
  public int size() {
    return size;
  }

  void append(E element) {
    insert(size, element);
  }

  void insert(int index, E element) {
    if (size == elements.length) {
      elements = Arrays.copyOf(elements, size * 2);
    }
    System.arraycopy(elements, index, elements, index + 1, size - index);
    elements[index] = element;
    size++;
  }

  void replace(int index, E element) {
    elements[index] = element;
  }
}
