/** API discovery, including resources that have no Java class. */
@NullMarked
package io.davit.operator.runtime.discovery;

import org.jspecify.annotations.NullMarked;
