/** Usage calculation for ResourceQuotas. */
@NullMarked
package io.davit.quota;

import org.jspecify.annotations.NullMarked;
