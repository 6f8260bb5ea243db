/** Reads manifest files, as used with {@code kubectl apply}. */
@NullMarked
package io.davit.admission.manifest;

import org.jspecify.annotations.NullMarked;
