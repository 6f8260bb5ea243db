/** The way from the API server to the nodes, whose agents know what containers print and run commands in them. */
@NullMarked
package io.davit.apiserver.node;

import org.jspecify.annotations.NullMarked;
