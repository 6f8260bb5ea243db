/** Registers the built-in kinds as resources in the catalog. */
@NullMarked
package io.davit.registry.builtin;

import org.jspecify.annotations.NullMarked;
