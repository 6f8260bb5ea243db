/**
 * The API for writing operators: annotations for the methods of an operator class, and the types that those methods
 * use.
 */
@NullMarked
package io.davit.operator;

import org.jspecify.annotations.NullMarked;
