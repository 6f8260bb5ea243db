/** How many autoscalers one operator decides for. */
@NullMarked
package io.davit.bench.operator.autoscaling;

import org.jspecify.annotations.NullMarked;
