/** Converts the ScaledObjects of KEDA to Autoscalers. */
@NullMarked
package io.davit.hpa.keda;

import org.jspecify.annotations.NullMarked;
