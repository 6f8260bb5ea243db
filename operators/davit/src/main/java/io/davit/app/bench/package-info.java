/** {@code davit bench}: runs the benchmarks. */
@NullMarked
package io.davit.app.bench;

import org.jspecify.annotations.NullMarked;
