/** File operations that differ between operating systems. */
@NullMarked
package io.davit.model.file;

import org.jspecify.annotations.NullMarked;
