/** Proves a run by restoring its volumes into a scratch namespace and checking them. */
@NullMarked
package io.davit.backup.drill;

import org.jspecify.annotations.NullMarked;
