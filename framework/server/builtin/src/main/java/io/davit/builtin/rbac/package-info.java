/** The rules of roles and their bindings. */
@NullMarked
package io.davit.builtin.rbac;

import org.jspecify.annotations.NullMarked;
