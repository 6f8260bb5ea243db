/** Davit's controllers beside the API layer of operators' tests. */
@NullMarked
package io.davit.test.controllers;

import org.jspecify.annotations.NullMarked;
