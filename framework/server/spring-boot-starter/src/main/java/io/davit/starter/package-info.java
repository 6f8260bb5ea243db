/** Auto-configuration that embeds the API server in a Spring Boot application. */
@NullMarked
package io.davit.starter;

import org.jspecify.annotations.NullMarked;
