/** Asks another server which images may run. */
@NullMarked
package io.davit.apiserver.images;

import org.jspecify.annotations.NullMarked;
