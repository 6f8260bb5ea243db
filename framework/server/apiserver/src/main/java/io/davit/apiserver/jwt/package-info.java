/** JWT authentication for external issuers, configured by an AuthenticationConfiguration. */
@NullMarked
package io.davit.apiserver.jwt;

import org.jspecify.annotations.NullMarked;
