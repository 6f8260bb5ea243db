/** The HorizontalPodAutoscaler controller. */
@NullMarked
package io.davit.hpa;

import org.jspecify.annotations.NullMarked;
