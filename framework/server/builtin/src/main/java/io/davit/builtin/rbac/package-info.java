/** Strategies for the RBAC kinds. */
@NullMarked
package io.davit.builtin.rbac;

import org.jspecify.annotations.NullMarked;
