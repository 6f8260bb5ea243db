/** Benchmarks the embedded engine's writes against a minimal durable log. */
@NullMarked
package io.davit.storage.embedded.bench;

import org.jspecify.annotations.NullMarked;
