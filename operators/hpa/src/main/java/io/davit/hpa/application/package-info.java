/** The standalone HPA operator, for any Kubernetes cluster. */
@NullMarked
package io.davit.hpa.application;

import org.jspecify.annotations.NullMarked;
