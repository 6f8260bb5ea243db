/** Saves a resource with its objects for a test, without secrets. */
@NullMarked
package io.davit.diagnosis.export;

import org.jspecify.annotations.NullMarked;
