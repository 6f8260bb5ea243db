/**
 * Introspects an operator class: resolves parameters to methods, determines the execution order, and reports errors.
 */
@NullMarked
package io.davit.operator.plan;

import org.jspecify.annotations.NullMarked;
