/** Builds the guide into a static site. */
@NullMarked
package io.davit.docs.site;

import org.jspecify.annotations.NullMarked;
