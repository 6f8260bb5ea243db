/** The flags of {@code davit up}, one class per topic. */
@NullMarked
package io.davit.app.up.flags;

import org.jspecify.annotations.NullMarked;
