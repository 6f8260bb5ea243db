/** The rules of volumes, claims, and the classes and drivers behind them. */
@NullMarked
package io.davit.builtin.storage;

import org.jspecify.annotations.NullMarked;
