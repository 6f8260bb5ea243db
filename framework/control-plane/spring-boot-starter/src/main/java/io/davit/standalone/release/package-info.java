/** Decides which release is in charge of a store, and installs its objects. */
@NullMarked
package io.davit.standalone.release;

import org.jspecify.annotations.NullMarked;
