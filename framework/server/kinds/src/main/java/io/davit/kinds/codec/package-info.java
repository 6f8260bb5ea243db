/**
 * Decodes and normalizes built-in objects with the semantics of their Go structs: which values are rejected, omitted,
 * or serialized even if empty.
 */
@NullMarked
package io.davit.kinds.codec;

import org.jspecify.annotations.NullMarked;
