/** Questions to the server that are answered and never stored. */
@NullMarked
package io.davit.builtin.reviews;

import org.jspecify.annotations.NullMarked;
