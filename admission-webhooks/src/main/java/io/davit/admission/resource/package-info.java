/** Policies and exceptions that are stored in the cluster as custom resources. */
@NullMarked
package io.davit.admission.resource;

import org.jspecify.annotations.NullMarked;
