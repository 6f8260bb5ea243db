/** Benchmarks of a complete API server over HTTP, each compared with a best-case baseline. */
@NullMarked
package io.davit.bench;

import org.jspecify.annotations.NullMarked;
