/** Configuration files of Kubernetes' group {@code apiserver.config.k8s.io}. */
@NullMarked
package io.davit.apiserver.configuration;

import org.jspecify.annotations.NullMarked;
