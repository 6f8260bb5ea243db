/** Which replica of an operator acts. */
@NullMarked
package io.davit.operator.runtime.lead;

import org.jspecify.annotations.NullMarked;
