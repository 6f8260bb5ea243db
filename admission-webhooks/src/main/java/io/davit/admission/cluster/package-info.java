/** Reads a cluster for policies: its resources, objects, schemas and rights. */
@NullMarked
package io.davit.admission.cluster;

import org.jspecify.annotations.NullMarked;
