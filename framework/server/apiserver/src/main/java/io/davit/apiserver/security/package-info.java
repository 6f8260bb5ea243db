/** Authentication, impersonation and the security filter chain. */
@NullMarked
package io.davit.apiserver.security;

import org.jspecify.annotations.NullMarked;
