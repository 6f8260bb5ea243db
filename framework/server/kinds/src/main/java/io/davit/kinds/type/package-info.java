/** Tables of the Go types of the built-in kinds, which drive JSON, protobuf and OpenAPI. */
@NullMarked
package io.davit.kinds.type;

import org.jspecify.annotations.NullMarked;
