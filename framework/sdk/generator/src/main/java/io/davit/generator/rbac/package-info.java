/** Derives the RBAC rules that operators need from their classes. */
@NullMarked
package io.davit.generator.rbac;

import org.jspecify.annotations.NullMarked;
