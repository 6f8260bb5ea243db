/** {@code davit console}: serves the web console for any cluster. */
@NullMarked
package io.davit.app.console;

import org.jspecify.annotations.NullMarked;
