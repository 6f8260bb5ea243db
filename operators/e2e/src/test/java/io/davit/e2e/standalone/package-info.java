/** Tests of applications that are their own API server. */
@NullMarked
package io.davit.e2e.standalone;

import org.jspecify.annotations.NullMarked;
