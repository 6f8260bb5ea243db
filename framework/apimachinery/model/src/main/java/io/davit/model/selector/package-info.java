/** Parses and matches label and field selectors. */
@NullMarked
package io.davit.model.selector;

import org.jspecify.annotations.NullMarked;
