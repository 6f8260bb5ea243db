/** Who may do what: decisions from roles and their bindings. */
@NullMarked
package io.davit.rbac;

import org.jspecify.annotations.NullMarked;
