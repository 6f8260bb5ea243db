/** Configuration files of the {@code apiserver.config.k8s.io} API group. */
@NullMarked
package io.davit.apiserver.configuration;

import org.jspecify.annotations.NullMarked;
