/** Converts objects to the Table rows that {@code kubectl get} prints. */
@NullMarked
package io.davit.kinds.table;

import org.jspecify.annotations.NullMarked;
