/** Deletes objects whose owners are gone. */
@NullMarked
package io.davit.controllers.garbage;

import org.jspecify.annotations.NullMarked;
