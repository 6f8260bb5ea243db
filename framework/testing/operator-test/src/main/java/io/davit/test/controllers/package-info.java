/** Runs Davit's controllers with the API server of operator tests. */
@NullMarked
package io.davit.test.controllers;

import org.jspecify.annotations.NullMarked;
