/** The {@code ./davit} application: its commands and the wiring behind them. */
@NullMarked
package io.davit.app;

import org.jspecify.annotations.NullMarked;
