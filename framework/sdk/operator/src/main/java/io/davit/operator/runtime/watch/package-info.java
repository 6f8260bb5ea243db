/** Objects as the cluster has them: kept up to date by watches, own writes included at once. */
@NullMarked
package io.davit.operator.runtime.watch;

import org.jspecify.annotations.NullMarked;
