/** The controllers for Endpoints and EndpointSlices. */
@NullMarked
package io.davit.controllers.endpoints;

import org.jspecify.annotations.NullMarked;
