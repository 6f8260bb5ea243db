/** Serves Actuator's endpoints with the Kubernetes client's HTTP library, in applications without a web framework. */
@NullMarked
package io.davit.operator.runtime.management;

import org.jspecify.annotations.NullMarked;
