/** OpenID Connect login to the console, which requires Spring Security's OAuth2 client on the class path. */
@NullMarked
package io.davit.console.oidc;

import org.jspecify.annotations.NullMarked;
