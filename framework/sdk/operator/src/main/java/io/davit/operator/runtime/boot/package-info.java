/** Spring Boot's auto-configuration of operators, with its properties, health and endpoint. */
@NullMarked
package io.davit.operator.runtime.boot;

import org.jspecify.annotations.NullMarked;
