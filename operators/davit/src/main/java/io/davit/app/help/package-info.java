/** Usage help, suggestions for mistyped arguments, and shell completion. */
@NullMarked
package io.davit.app.help;

import org.jspecify.annotations.NullMarked;
