/** The standalone admission webhook service, for any Kubernetes cluster. */
@NullMarked
package io.davit.admission.application;

import org.jspecify.annotations.NullMarked;
