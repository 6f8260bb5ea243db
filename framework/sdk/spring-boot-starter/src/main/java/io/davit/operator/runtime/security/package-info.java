/** Integration with the Spring Security configuration of an application. */
@NullMarked
package io.davit.operator.runtime.security;

import org.jspecify.annotations.NullMarked;
