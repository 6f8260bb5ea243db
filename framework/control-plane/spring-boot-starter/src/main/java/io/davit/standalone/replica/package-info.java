/** Calls the webhooks and operators of this replica and of the others. */
@NullMarked
package io.davit.standalone.replica;

import org.jspecify.annotations.NullMarked;
