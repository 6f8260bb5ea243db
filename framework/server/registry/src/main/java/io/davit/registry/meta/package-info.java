/** Metadata validation that applies to all kinds. */
@NullMarked
package io.davit.registry.meta;

import org.jspecify.annotations.NullMarked;
