/** Realistic CRDs and objects, with the responses recorded from Kubernetes. */
@NullMarked
package io.davit.test.corpus;

import org.jspecify.annotations.NullMarked;
