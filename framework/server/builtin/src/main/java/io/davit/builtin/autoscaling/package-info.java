/** The strategy for HorizontalPodAutoscalers, and conversion between their versions. */
@NullMarked
package io.davit.builtin.autoscaling;

import org.jspecify.annotations.NullMarked;
