/** Reads what policies need from a cluster: resources, objects, schemas and permissions. */
@NullMarked
package io.davit.admission.cluster;

import org.jspecify.annotations.NullMarked;
