/** Which resources a server has, whether a class exists for them or not. */
@NullMarked
package io.davit.operator.runtime.discovery;

import org.jspecify.annotations.NullMarked;
