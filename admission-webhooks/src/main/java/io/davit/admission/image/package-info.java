/** Decides which images need a signature, and verifies them with a cache. */
@NullMarked
package io.davit.admission.image;

import org.jspecify.annotations.NullMarked;
