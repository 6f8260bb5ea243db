/** Validates names, labels and annotations, with Kubernetes' messages. */
@NullMarked
package io.davit.model.name;

import org.jspecify.annotations.NullMarked;
