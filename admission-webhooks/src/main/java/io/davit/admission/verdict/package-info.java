/** Evaluates policies against admission requests, manifests and existing objects. */
@NullMarked
package io.davit.admission.verdict;

import org.jspecify.annotations.NullMarked;
