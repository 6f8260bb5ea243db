/** The validation and the scaling decisions of Autoscaler resources. */
@NullMarked
package io.davit.hpa.autoscaler;

import org.jspecify.annotations.NullMarked;
