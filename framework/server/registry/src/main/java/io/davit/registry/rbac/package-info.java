/** RBAC authorization from the stored roles and bindings, and related admission plugins. */
@NullMarked
package io.davit.registry.rbac;

import org.jspecify.annotations.NullMarked;
