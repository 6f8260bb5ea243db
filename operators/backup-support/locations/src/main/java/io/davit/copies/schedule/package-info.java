/** When copies are made on a schedule. */
@NullMarked
package io.davit.copies.schedule;

import org.jspecify.annotations.NullMarked;
