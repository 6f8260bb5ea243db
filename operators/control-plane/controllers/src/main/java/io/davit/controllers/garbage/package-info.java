/** The garbage collector, which deletes objects whose owners no longer exist. */
@NullMarked
package io.davit.controllers.garbage;

import org.jspecify.annotations.NullMarked;
