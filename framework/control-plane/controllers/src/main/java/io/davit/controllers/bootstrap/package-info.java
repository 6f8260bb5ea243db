/** The controllers for bootstrap tokens, with which nodes join a cluster. */
@NullMarked
package io.davit.controllers.bootstrap;

import org.jspecify.annotations.NullMarked;
