package io.orderingengine.examples.shop;

import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/** Keeps the demo's beans out of the component scan. */
public final class WithoutDemo extends TypeExcludeFilter {
  @Override
  public boolean match(MetadataReader type, MetadataReaderFactory types) {
    return type.getClassMetadata().getClassName().contains(".demo.");
  }
}
