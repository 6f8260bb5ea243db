/** The metrics that tell which resources need attention. */
@NullMarked
package io.davit.operator.runtime.monitoring;

import org.jspecify.annotations.NullMarked;
