/** Reads manifests and blobs from the container registries that an administrator allows. */
@NullMarked
package io.davit.admission.registry;

import org.jspecify.annotations.NullMarked;
