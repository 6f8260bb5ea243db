/** Tunes, monitors and launches the JVM: heap sizing, garbage collection, the AOT cache and child processes. */
@NullMarked
package io.davit.app.jvm;

import org.jspecify.annotations.NullMarked;
