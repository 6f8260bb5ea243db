/** Generates the OpenAPI documents for built-in and custom resources. */
@NullMarked
package io.davit.kinds.openapi;

import org.jspecify.annotations.NullMarked;
