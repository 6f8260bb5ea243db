/** The rights that stored roles and bindings give, and what admission asks of them. */
@NullMarked
package io.davit.registry.rbac;

import org.jspecify.annotations.NullMarked;
