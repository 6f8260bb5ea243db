/** Serves custom resources and manages the lifecycle of CRDs. */
@NullMarked
package io.davit.registry.crd;

import org.jspecify.annotations.NullMarked;
