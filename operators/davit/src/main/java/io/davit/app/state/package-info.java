/** {@code davit state}: inspects and repairs an operator's stored state. */
@NullMarked
package io.davit.app.state;

import org.jspecify.annotations.NullMarked;
