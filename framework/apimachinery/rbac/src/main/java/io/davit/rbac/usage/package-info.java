/** Compares granted permissions with those that requests use. */
@NullMarked
package io.davit.rbac.usage;

import org.jspecify.annotations.NullMarked;
