/** Says which pods are behind a Service. */
@NullMarked
package io.davit.controllers.endpoints;

import org.jspecify.annotations.NullMarked;
