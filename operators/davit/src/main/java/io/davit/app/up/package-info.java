/** {@code davit up}: runs the control plane. */
@NullMarked
package io.davit.app.up;

import org.jspecify.annotations.NullMarked;
