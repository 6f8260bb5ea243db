/** Converts the schemas of custom resources for OpenAPI documents. */
@NullMarked
package io.davit.schema.openapi;

import org.jspecify.annotations.NullMarked;
