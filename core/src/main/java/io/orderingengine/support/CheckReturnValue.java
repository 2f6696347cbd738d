package io.orderingengine.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a package whose methods return values that callers must not ignore. Error Prone, and other
 * tools that recognize annotations of this name, report ignored results.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.PACKAGE)
public @interface CheckReturnValue {}
