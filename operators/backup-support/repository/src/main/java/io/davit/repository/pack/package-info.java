/** Pack files, which hold compressed and encrypted chunks. */
@NullMarked
package io.davit.repository.pack;

import org.jspecify.annotations.NullMarked;
