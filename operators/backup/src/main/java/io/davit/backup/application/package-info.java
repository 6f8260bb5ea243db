/** The standalone backup operator, for any Kubernetes cluster. */
@NullMarked
package io.davit.backup.application;

import org.jspecify.annotations.NullMarked;
