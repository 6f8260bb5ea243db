/** The clock of operators, which tests can advance. */
@NullMarked
package io.davit.operator.runtime.schedule;

import org.jspecify.annotations.NullMarked;
