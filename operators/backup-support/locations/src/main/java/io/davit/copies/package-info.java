/** What can go wrong with copies, and how long it is tried again. */
@NullMarked
package io.davit.copies;

import org.jspecify.annotations.NullMarked;
