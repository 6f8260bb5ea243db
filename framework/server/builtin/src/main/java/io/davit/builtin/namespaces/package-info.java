/** Strategies for Namespaces and ServiceAccounts. */
@NullMarked
package io.davit.builtin.namespaces;

import org.jspecify.annotations.NullMarked;
