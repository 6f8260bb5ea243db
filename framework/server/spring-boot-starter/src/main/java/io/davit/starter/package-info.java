/** The API server as a part of any Spring Boot application. */
@NullMarked
package io.davit.starter;

import org.jspecify.annotations.NullMarked;
