/** Which copies are kept, and which may go. */
@NullMarked
package io.davit.copies.retention;

import org.jspecify.annotations.NullMarked;
