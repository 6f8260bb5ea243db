/** Field management: {@code managedFields} and the ownership rules for updates and server-side apply. */
@NullMarked
package io.davit.patch.managed;

import org.jspecify.annotations.NullMarked;
