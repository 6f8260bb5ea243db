/** Users by the JSON Web Tokens of other issuers, as an AuthenticationConfiguration describes them. */
@NullMarked
package io.davit.apiserver.jwt;

import org.jspecify.annotations.NullMarked;
