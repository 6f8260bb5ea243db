/** RBAC authorization. */
@NullMarked
package io.davit.rbac;

import org.jspecify.annotations.NullMarked;
