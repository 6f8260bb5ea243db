package io.davit.operator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method that computes a value which other methods share. They take it by the method's name, as one value, an
 * {@code Optional} or a {@code List}.
 *
 * <p>It is called once in each reconcile, and must have no side effects. An {@link External} method that takes the value
 * is called again only when its content changes, whatever else has changed in the objects that it was derived from.
 * Return a value that has a JSON form, such as a record. Each method receives its own copy of the model objects and
 * collections in it. If the method throws, those that need the value wait, and so do all that take an {@code Optional} result.
 * One that takes a plain value as an {@code Optional} then creates what is missing, and changes nothing that exists.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Derived {}
