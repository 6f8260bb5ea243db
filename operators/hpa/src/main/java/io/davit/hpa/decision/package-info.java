/** Pure functions that compute the desired replica count of a workload. */
@NullMarked
package io.davit.hpa.decision;

import org.jspecify.annotations.NullMarked;
