/** The durable record of a resource's external work, which is stored encrypted in an annotation. */
@NullMarked
package io.davit.operator.runtime.state;

import org.jspecify.annotations.NullMarked;
