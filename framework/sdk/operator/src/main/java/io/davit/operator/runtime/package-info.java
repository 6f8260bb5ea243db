/** Runs the operators of a Spring Boot application. */
@NullMarked
package io.davit.operator.runtime;

import org.jspecify.annotations.NullMarked;
