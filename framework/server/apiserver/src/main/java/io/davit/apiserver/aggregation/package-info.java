/** Groups that extension API servers serve: where they are, whether they answer, and how they are asked. */
@NullMarked
package io.davit.apiserver.aggregation;

import org.jspecify.annotations.NullMarked;
