/** The operator of Autoscaler resources, which runs alongside any HPA controller. */
@NullMarked
package io.davit.hpa.operator;

import org.jspecify.annotations.NullMarked;
