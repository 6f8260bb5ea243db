/** Tests of observations and guarded procedures, on simulated nodes. */
@NullMarked
package io.davit.test.controllers.members;

import org.jspecify.annotations.NullMarked;
